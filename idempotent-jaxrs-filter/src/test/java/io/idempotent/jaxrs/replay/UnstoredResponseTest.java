// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The database fails between a call's commit and the write of its response. */
@OneRuntime
@Tag("slow")
class UnstoredResponseTest {
    private static final String FAILS = "X-Database-Fails";
    private static final String END_OUTAGE = "ALTER TABLE unavailable_records RENAME TO idempotency_reservation";

    @Path("unstored")
    @Produces("text/plain")
    @ApplicationScoped
    public static class Pages {
        @POST
        @Path("patient")
        @Transactional
        @Idempotent(name = "unstored-patient", key = "#{number}", anonymous = AnonymousAccess.ALLOW)
        public String patient(String number) {
            return UUID.randomUUID().toString();
        }

        @POST
        @Path("brief")
        @Transactional
        @Idempotent(
                name = "unstored-brief",
                key = "#{number}",
                lease = "PT5S",
                maximumHold = "PT5S",
                anonymous = AnonymousAccess.ALLOW)
        public String brief(String number) {
            return number;
        }
    }

    public static class Outage implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if ("true".equals(request.getHeaderString(FAILS))) {
                execute("ALTER TABLE idempotency_reservation RENAME TO unavailable_records");
            }
        }
    }

    @Test
    void failedWrite_isAWarningOnlyOnceItIsNotRepeatedAnyMore() throws Exception {
        Map<String, String> settings = Map.of("idempotent.store", "auto", "idempotent.datasource", "default");
        try (RunningServer server = RunningServer.with(settings, Pages.class, Outage.class);
                LogBook log = LogBook.open()) {
            HttpResponse<byte[]> first = send(server, "patient", true);
            try {
                awaitWarning(log, "IDEMPOTENT-385");
            } finally {
                execute(END_OUTAGE);
            }
            Eventually.holds(
                    Duration.ofMinutes(1), () -> send(server, "patient", false).statusCode() == 200);
            assertThat(send(server, "patient", false).body()).isEqualTo(first.body());
            assertThat(log.warnings()).noneMatch(line -> line.startsWith("IDEMPOTENT-483"));

            send(server, "brief", true);
            try {
                awaitWarning(log, "IDEMPOTENT-483 operation 'unstored-brief'");
            } finally {
                execute(END_OUTAGE);
            }
        }
    }

    private static void awaitWarning(LogBook log, String start) {
        Eventually.holds(Duration.ofMinutes(1), () -> log.warnings().stream().anyMatch(line -> line.startsWith(start)));
    }

    private static HttpResponse<byte[]> send(RunningServer server, String path, boolean fails) {
        try {
            return server.send(AbstractHttpTest.post(
                    server.request("unstored/" + path).header(FAILS, String.valueOf(fails)), "text/plain", "7"));
        } catch (IOException | InterruptedException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static void execute(String sql) {
        try (Connection connection =
                        CDI.current().select(DataSource.class).get().getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
