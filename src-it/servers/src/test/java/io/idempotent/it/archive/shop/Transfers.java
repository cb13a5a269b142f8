// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.IdempotencyEvent;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Sends messages to the JMS listener of the manual, and reports what has become of them. */
@Path("transfers")
@Produces("text/plain")
@ApplicationScoped
public class Transfers {
    private final AtomicInteger unavailable = new AtomicInteger();

    @Inject
    JMSContext messages;

    @Resource(lookup = "java:app/jms/transfers")
    Queue transfers;

    @Resource(lookup = "java:/jms/queue/DLQ")
    Queue deadLetters;

    @Resource(lookup = Shop.DATASOURCE)
    DataSource database;

    @POST
    @Path("{number}/{amount}")
    public void send(@PathParam("number") String number, @PathParam("amount") int amount) {
        messages.createProducer().send(transfers, "{\"number\": \"%s\", \"amount\": %d}".formatted(number, amount));
    }

    @POST
    @Path("binary")
    public void sendBinary() {
        messages.createProducer().send(transfers, "{\"number\": \"B-1\", \"amount\": 5}".getBytes(UTF_8));
    }

    public void book(String number) {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO ledger (text) VALUES (?)")) {
            insert.setString(1, number);
            insert.executeUpdate();
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    void count(@Observes IdempotencyEvent event) {
        if (event.outcome() == IdempotencyEvent.Outcome.UNAVAILABLE) {
            unavailable.incrementAndGet();
        }
    }

    @GET
    @Path("unavailable")
    public int unavailable() {
        return unavailable.get();
    }

    @GET
    @Path("booked")
    public long booked() throws SQLException {
        return Ledger.count(database, "ledger");
    }

    @GET
    @Path("dead")
    public int dead() throws JMSException {
        try (QueueBrowser browser = messages.createBrowser(deadLetters, "_AMQ_ORIG_ADDRESS LIKE '%transfers'")) {
            Enumeration<?> letters = browser.getEnumeration();
            return Collections.list(letters).size();
        }
    }
}
