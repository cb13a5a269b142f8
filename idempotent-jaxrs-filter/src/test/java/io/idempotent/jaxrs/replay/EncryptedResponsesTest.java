// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay;

import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.tools.ToolProvider;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.Deliveries;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.jaxrs.fixtures.Types;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The setting encrypts HTTP responses, and so does the codec that the manual of 1.0.0 had users copy. */
@OneRuntime
class EncryptedResponsesTest {
    private static final Path CODEC = Path.of(
            System.getProperty("basedir", "."),
            "../idempotent-cdi/src/test/java/io/idempotent/calls/results/EncryptedResults.java");

    @TempDir
    Path folder;

    @Test
    void response_isReplayed_andStoredEncrypted() throws Exception {
        assertReplayedAndStored("setting");
    }

    /** Without the setting and the codec, the same search finds the secret. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"codec", "neither"})
    void withoutTheSetting_onlyTheCodecEncrypts(String by) throws Exception {
        assertReplayedAndStored(by);
    }

    private void assertReplayedAndStored(String by) throws Exception {
        boolean isEncrypted = !by.equals("neither");
        Thread thread = Thread.currentThread();
        ClassLoader tests = thread.getContextClassLoader();
        if (by.equals("codec")) {
            compileCodec();
        }
        try (RedisProcess redis = RedisProcess.started();
                URLClassLoader application =
                        new URLClassLoader(new URL[] {folder.toUri().toURL()}, tests)) {
            thread.setContextClassLoader(application);
            Map<String, String> settings = Map.of(
                    "idempotent.store",
                    "auto",
                    "idempotent.datasource",
                    "default",
                    "idempotent.redis.address",
                    redis.address(),
                    "idempotent.encryption.keys",
                    by.equals("setting") ? "a:" + "A".repeat(44) : "none",
                    // Otherwise the header key would encrypt its record.
                    "idempotent.records.show-keys",
                    "true",
                    "results.key",
                    "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=");
            try (RunningServer server = RunningServer.with(settings, Types.class, Deliveries.class, TestLogin.class)) {
                Database database = server.bean(Database.class);
                database.execute("CREATE TABLE effect(id BIGINT GENERATED ALWAYS AS IDENTITY, kind VARCHAR(40))");

                HttpResponse<byte[]> first = send(server);
                assertThat(AbstractHttpTest.text(first)).contains("TOPSECRET");
                AbstractHttpTest.assertSame(first, send(server));
                assertThat(isInRedis(redis)).isFalse();
                redis.command("FLUSHALL");
                AbstractHttpTest.assertSame(first, send(server));

                assertThat(database.number("SELECT COUNT(*) FROM effect")).isOne();
                assertThat(database.number("SELECT COUNT(*) FROM idempotency_reservation"
                                + " WHERE LOCATE('TOPSECRET', UTF8TOSTRING(result)) > 0"))
                        .isEqualTo(isEncrypted ? 0 : 1);

                AbstractHttpTest.assertSame(deliver(server), deliver(server));
                assertThat(database.number("SELECT COUNT(*) FROM idempotency_reservation"
                                + " WHERE LOCATE('receipts/d-1', UTF8TOSTRING(result)) > 0"))
                        .as("the response of a webhook")
                        .isEqualTo(isEncrypted ? 0 : 1);
            }
        } finally {
            thread.setContextClassLoader(tests);
        }
    }

    private static HttpResponse<byte[]> send(RunningServer server) throws Exception {
        HttpRequest.Builder request =
                server.request("types/json").header(TestLogin.HEADER, "ann").header("Idempotency-Key", "1");
        return server.send(AbstractHttpTest.post(request, "text/plain", "TOPSECRET"));
    }

    private static HttpResponse<byte[]> deliver(RunningServer server) throws Exception {
        return server.send(AbstractHttpTest.post(
                server.request("deliveries/durable").header(Deliveries.ID, "d-1"), "text/plain", "201"));
    }

    private static boolean isInRedis(RedisProcess redis) {
        return redis.keys("*").stream()
                .anyMatch(key -> String.join("", redis.command("GET", key)).contains("TOPSECRET"));
    }

    private void compileCodec() throws Exception {
        int result = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-d",
                        folder.toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        CODEC.toString());
        assertThat(result).isZero();
        Path beans = Files.createDirectories(folder.resolve("META-INF")).resolve("beans.xml");
        Files.writeString(beans, "<beans bean-discovery-mode=\"annotated\" version=\"4.0\"/>");
    }
}
