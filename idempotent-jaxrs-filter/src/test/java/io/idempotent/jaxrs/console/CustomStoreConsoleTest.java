// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.console;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;

import io.idempotent.internal.store.memory.MemoryStore;
import io.idempotent.jaxrs.RecordsResource;
import io.idempotent.jaxrs.fixtures.DoubtDesk;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.jaxrs.fixtures.TestLogin;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Monitoring;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** With a custom store, the console shows the store's health, and explains why it has no lists. */
@Tag("slow")
@OneRuntime
public class CustomStoreConsoleTest {

    /** No test rolls a call back, so this store need only say that it is transactional. */
    @ApplicationScoped
    public static class OwnStore {
        @Produces
        @ApplicationScoped
        IdempotencyStore store() {
            MemoryStore memory = new MemoryStore(System::nanoTime);
            InvocationHandler handler = (self, method, arguments) ->
                    method.getName().equals("completesInTransaction") ? true : method.invoke(memory, arguments);
            return (IdempotencyStore) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {IdempotencyStore.class}, handler);
        }
    }

    @Alternative
    @Priority(1)
    @ApplicationScoped
    public static class OwnMonitoring implements Monitoring {
        @Override
        public Map<String, State> stores() {
            return Map.of("custom", State.UP);
        }

        @Override
        public List<InDoubt> inDoubt() {
            return List.of();
        }

        @Override
        public List<Minute> lastHour() {
            return List.of(new Minute("own", Instant.EPOCH, 9, 3, 1));
        }
    }

    @Alternative
    @Priority(1)
    @ApplicationScoped
    public static class MonitoringProducer {
        @Produces
        Monitoring createMonitoring() {
            return new OwnMonitoring();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnMonitoring.class, MonitoringProducer.class})
    void activity_hasTheCountsOfAnAlternativeMonitoringBean(Class<?> bean) throws Exception {
        Map<String, String> settings =
                Map.of("tests.monitoring", bean.getName(), "idempotent.http.operators-role", "operator");
        try (RunningServer server = RunningServer.with(settings, RecordsResource.class, TestLogin.class)) {
            assertThat(get(server, "/activity", 200)).contains("\"calls\":9,\"duplicates\":3,\"failures\":1,\"ran\":5");
        }
    }

    @Test
    void lists_respondWith409_andActivityWithTheHealth() throws Exception {
        // Every server of these tests has the bean Charges, whose RECONCILE a custom store would reject.
        Map<String, String> settings = Map.of(
                "idempotent.store",
                "custom",
                "idempotent.http.operators-role",
                "operator",
                DoubtDesk.Charges.class.getName() + "/charge/Idempotent/recovery",
                "RETRY");
        try (RunningServer server = RunningServer.with(settings, RecordsResource.class, TestLogin.class)) {
            for (String list : List.of("", "?state=running", "/jobs")) {
                assertThat(get(server, list, 409))
                        .contains("idempotent.store=custom")
                        .doesNotContain("memory");
            }
            assertThat(get(server, "/activity", 200)).contains("{\"name\":\"custom\",\"state\":\"up\"}");
        }
    }

    private static String get(RunningServer server, String path, int expectedStatus) throws Exception {
        HttpResponse<byte[]> response =
                server.send(server.request("idempotent/records" + path).header(TestLogin.HEADER, "olga operator"));
        assertThat(response.statusCode()).isEqualTo(expectedStatus);
        return new String(response.body(), StandardCharsets.UTF_8);
    }
}
