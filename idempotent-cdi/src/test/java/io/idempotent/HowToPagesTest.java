// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.idempotent.testing.Application;
import io.idempotent.testing.DatabaseSource;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.Page;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** What the recipes show runs, and does what they say. Those about HTTP are run by the module for HTTP. */
@Tag("slow")
class HowToPagesTest {
    private static final String TRANSFER = "{\"number\": \"T-1\", \"amount\": 5}";

    @TempDir
    Path folder;

    private interface Play {
        void on(Page.Application types, Application application) throws Exception;
    }

    /** Starts an application of what a page and its ledger show, but for the beans that only a server can make. */
    private void play(List<Page> pages, List<String> madeByServers, Play play) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader tests = thread.getContextClassLoader();
        Page ledger = Page.snippet("tutorial/Ledger");
        Page.Application types = Page.compiled(
                folder, Stream.concat(Stream.of(ledger), pages.stream()).toArray(Page[]::new));
        thread.setContextClassLoader(types.loader());
        Map<String, String> settings = new HashMap<>(Map.of("idempotent.datasource", "default"));
        for (Page page : pages) {
            settings.putAll(page.settings());
        }
        Class<?>[] beans = Stream.of(types.types())
                .filter(type -> !type.isInterface() && !type.isRecord())
                .filter(type -> !madeByServers.contains(type.getSimpleName()))
                .toArray(Class<?>[]::new);
        try (Application application = Application.start(settings, beans)) {
            play.on(types, application);
        } finally {
            thread.setContextClassLoader(tests);
        }
    }

    private static long rows(Application application, String order) {
        return application.number("SELECT COUNT(*) FROM ledger WHERE order_no LIKE '" + order + "%'");
    }

    private static void call(Object bean, String method, Object... arguments) throws Exception {
        Method called = Stream.of(bean.getClass().getMethods())
                .filter(one -> one.getName().equals(method))
                .findFirst()
                .orElseThrow();
        called.setAccessible(true);
        called.invoke(bean, arguments);
    }

    /** Stubs some methods, returns itself where it can, and notes all calls. */
    private static Object stub(Class<?> type, Map<String, Object> answers, List<String> calls) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
            calls.add(method.getName() + (arguments == null ? "" : " " + arguments[arguments.length - 1]));
            if (answers.containsKey(method.getName())) {
                return answers.get(method.getName());
            }
            Class<?> result = method.getReturnType();
            return result.isInstance(self) ? self : result.isInterface() ? stub(result, answers, calls) : null;
        });
    }

    @ParameterizedTest
    @DatabaseSource({"H2", "DERBY", "HSQLDB", "POSTGRESQL", "MARIADB"})
    void guidesLedger_createsItsTable_andKeepsItsRowsInASecondDeployment(TestDatabase database) throws Exception {
        Class<?> ledger = Page.compiled(folder, Page.snippet("tutorial/Ledger")).type("Ledger");
        Map<String, String> settings = Map.of("idempotent.datasource", "default");
        String url = database.newUrl();

        for (int deployment = 1; deployment <= 2; deployment++) {
            try (Application application = Application.start(database, JtaServer.pool(url, 10), settings, ledger)) {
                call(application.bean(ledger), "add", "SO-7", BigDecimal.TEN);

                assertThat(rows(application, "SO-7")).isEqualTo(deployment);
            }
        }
    }

    @Test
    void messageConsumer() throws Exception {
        Page page = Page.of("tasks/message-consumer.md", "TransferListener");
        Page bean = Page.ofSources("docs/examples/quarkus-kafka/src/main/java/transfers", "TransferDesk", "Transfer");
        play(List.of(page, bean), List.of("TransferListener"), (types, application) -> {
            Object desk = application.bean(types.type("TransferDesk"));
            List<String> sent = new ArrayList<>();
            Class<?> type = types.type("TransferListener");
            Object listener = type.getConstructor().newInstance();
            for (Field field : type.getDeclaredFields()) {
                field.setAccessible(true);
                if (field.getType().isInterface() && field.get(listener) == null) {
                    field.set(listener, stub(field.getType(), Map.of(), sent));
                } else if (field.getType().isInstance(desk)) {
                    field.set(listener, desk);
                }
            }
            Method onMessage = Stream.of(type.getMethods())
                    .filter(method -> method.getName().equals("onMessage"))
                    .findFirst()
                    .orElseThrow();
            Object message = stub(onMessage.getParameterTypes()[0], Map.of("getBody", TRANSFER), new ArrayList<>());

            onMessage.invoke(listener, message);
            onMessage.invoke(listener, message);
            assertThat(rows(application, "T-1")).isOne();
            assertThat(sent).isEmpty();

            application.execute("UPDATE idempotency_reservation SET state = 'P', result = NULL,"
                    + " lease_until = expires_at WHERE key_text = 'T-1'");
            onMessage.invoke(listener, message);
            assertThat(sent).contains("setDeliveryDelay 1000", "send " + TRANSFER);
            assertThat(rows(application, "T-1")).isOne();
        });
    }
}
