// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.requests;

import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.internal.value.outcome.KeySecret;
import io.idempotent.jaxrs.RequestComparison;
import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Records that an earlier version of the application stored, before its operation declared what it compares. A header chooses
 * the version. Each is an operation of its own, so an old record is made by copying the old version's fingerprint.
 */
class ChangedComparisonTest {
    private static final String BODY = "{\"amount\":5,\"sentAt\":1}";

    private static RedisProcess redis;
    private static RunningServer server;

    @Produces("text/plain")
    public abstract static class Payouts {
        @POST
        public String pay(String body) {
            return "paid";
        }
    }

    @ApplicationScoped
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public static class Undeclared extends Payouts {}

    @ApplicationScoped
    @RequestComparison(headers = "X-Account")
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public static class ByAccount extends Payouts {}

    @ApplicationScoped
    @RequestComparison(
            headers = {"X-Region", "X-Account"},
            ignoredFields = "sentAt")
    @Transactional
    @Idempotent(type = KeyType.HEADER)
    public static class Current extends Payouts {}

    @Path("versions")
    @ApplicationScoped
    public static class Versions {
        @Inject
        Undeclared undeclared;

        @Inject
        ByAccount byAccount;

        @Inject
        Current current;

        @Path("payouts")
        public Object version(@HeaderParam("X-Version") int version) {
            return version == 1 ? undeclared : version == 2 ? byAccount : current;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        redis = RedisProcess.started();
        server = RunningServer.with(
                RunningServer.tieredSettings(redis, Map.of("idempotent.records.show-keys", "true")),
                Versions.class,
                TestLogin.class);
    }

    @AfterAll
    static void stop() {
        server.close();
        redis.close();
    }

    private static String send(int version, String key, String account, String body) throws Exception {
        HttpResponse<byte[]> response = server.send(AbstractHttpTest.post(
                server.request("versions/payouts")
                        .headers(TestLogin.HEADER, "ann", "Idempotency-Key", key, "X-Version", "" + version)
                        .headers("X-Account", account, "X-Region", "eu"),
                AbstractHttpTest.JSON,
                body));
        return response.statusCode() + (AbstractHttpTest.isReplay(response) ? " replayed" : "");
    }

    private static void storeAs(int version, String key, String body) throws Exception {
        Database database = server.bean(Database.class);
        database.execute("DELETE FROM idempotency_reservation");
        assertThat(send(version, key, "north", body)).isEqualTo("200");
        assertThat(send(3, key, "north", body)).isEqualTo("200");
        database.execute("UPDATE idempotency_reservation SET (fingerprint, fingerprint_by_name) = (SELECT fingerprint,"
                + " fingerprint_by_name FROM idempotency_reservation WHERE operation NOT LIKE '%Current%')");
        assertThat(database.number("SELECT COUNT(*) FROM idempotency_reservation"))
                .isEqualTo(2);
        keyFingerprints(database, key);
        redis.command("FLUSHALL");
    }

    /** Keyed fingerprints cannot be copied to another record, so the server writes plain ones, and this keys them. */
    private static void keyFingerprints(Database database, String key) throws SQLException {
        try (Connection connection = database.source().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT digest, fingerprint, fingerprint_by_name FROM idempotency_reservation")) {
            while (rows.next()) {
                KeySecret secret = new KeySecret(new Digest(Bytes.of(rows.getBytes(1))), key);
                byte[] plain = rows.getBytes(2);
                byte[] keyed = keyed(secret, plain);
                byte[] second = rows.getBytes(3);
                database.execute(
                        "UPDATE idempotency_reservation SET fingerprint = ?, fingerprint_by_name = ? WHERE digest = ?",
                        keyed,
                        second == null ? null : xor(keyed(secret, xor(second, plain)), keyed),
                        rows.getBytes(1));
            }
        }
    }

    private static byte[] keyed(KeySecret secret, byte[] plain) {
        return secret.keyed(new Fingerprint(Bytes.of(plain))).value().toArray();
    }

    private static byte[] xor(byte[] one, byte[] other) {
        byte[] result = one.clone();
        for (int i = 0; i < result.length; i++) {
            result[i] ^= other[i];
        }
        return result;
    }

    @Test
    void recordFromBeforeAnyDeclaration_isComparedAsItWasStored() throws Exception {
        storeAs(1, "one", BODY);

        assertThat(send(3, "one", "north", BODY)).isEqualTo("200 replayed");
        assertThat(send(3, "one", "north", BODY.replace('5', '6'))).isEqualTo("422");
        assertThat(send(3, "one", "north", BODY.replace('1', '2'))).isEqualTo("422");
    }

    @Test
    void recordFromAShorterDeclaration_stillComparesItsHeader() throws Exception {
        storeAs(2, "two", BODY);

        assertThat(send(3, "two", "north", BODY)).isEqualTo("200 replayed");
        assertThat(send(3, "two", "south", BODY)).isEqualTo("422");
    }

    @Test
    void recordOfALargeBody_isComparedByValueUnderItsOwnRules() throws Exception {
        String blanks = " ".repeat(70_000);
        storeAs(2, "three", BODY + blanks);

        assertThat(send(3, "three", "north", blanks + BODY)).isEqualTo("200 replayed");
        assertThat(send(3, "three", "north", BODY)).isEqualTo("200 replayed");
        assertThat(send(3, "three", "south", blanks + BODY)).isEqualTo("422");
        assertThat(send(3, "three", "north", blanks + BODY.replace('5', '6'))).isEqualTo("422");
    }
}
