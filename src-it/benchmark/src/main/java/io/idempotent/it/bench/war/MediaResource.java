// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.EntityPart;
import jakarta.ws.rs.core.Form;
import jakarta.ws.rs.core.MediaType;
import jakarta.xml.bind.annotation.XmlRootElement;

import io.idempotent.Idempotent;
import io.idempotent.it.bench.war.OrderApplication.Order;
import io.idempotent.it.bench.war.OrderApplication.Receipt;

/** Takes a form, XML or a file, with the library and with the hand-written inbox. The response is a short receipt. */
@Path("orders/media")
@ApplicationScoped
@Produces("application/json")
public class MediaResource {
    private static final String KEY = "Idempotency-Key";
    private static final Order ORDER = new Order("SO-7", 1250, "EUR", "", List.of());

    @Inject
    OrderLedger ledger;

    @Inject
    ReservingInbox inbox;

    /** The body of an XML request. */
    @XmlRootElement(name = "order")
    public static class XmlOrder {
        public List<XmlLine> line;
    }

    /** One article of an XML order. */
    public static class XmlLine {
        public String article;
        public String name;
        public int amount;
        public BigDecimal price;

        String text() {
            return article + '|' + name + '|' + amount + '|' + price;
        }
    }

    @POST
    @Path("header")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Transactional
    @Idempotent
    public Receipt form(Form form) throws SQLException {
        return ledger.book(ORDER);
    }

    @POST
    @Path("inbox")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public byte[] formWithInbox(@HeaderParam(KEY) String key, Form form) throws SQLException {
        return bookOnce(key, utf8(new TreeMap<>(form.asMap()).toString()));
    }

    @POST
    @Path("header")
    @Consumes(MediaType.APPLICATION_XML)
    @Transactional
    @Idempotent
    public Receipt xml(XmlOrder order) throws SQLException {
        return ledger.book(ORDER);
    }

    @POST
    @Path("inbox")
    @Consumes(MediaType.APPLICATION_XML)
    public byte[] xmlWithInbox(@HeaderParam(KEY) String key, XmlOrder order) throws SQLException {
        return bookOnce(key, utf8(order.line.stream().map(XmlLine::text).collect(Collectors.joining("\n"))));
    }

    @POST
    @Path("header")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    @Transactional
    @Idempotent
    public Receipt upload(List<EntityPart> parts) throws IOException, SQLException {
        if (read(parts).length == 0) {
            throw new IllegalArgumentException("The file is empty");
        }
        return ledger.book(ORDER);
    }

    @POST
    @Path("inbox")
    @Consumes(MediaType.MULTIPART_FORM_DATA)
    public byte[] uploadWithInbox(@HeaderParam(KEY) String key, List<EntityPart> parts)
            throws IOException, SQLException {
        return bookOnce(key, read(parts));
    }

    private byte[] bookOnce(String key, byte[] content) throws SQLException {
        return ReservingInbox.runOnce(inbox, key, content, () -> inbox.bookAndStore(key, ORDER));
    }

    private static byte[] read(List<EntityPart> parts) throws IOException {
        try (InputStream file = parts.get(0).getContent()) {
            return file.readAllBytes();
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
