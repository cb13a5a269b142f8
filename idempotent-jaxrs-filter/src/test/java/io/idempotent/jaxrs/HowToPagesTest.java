// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import jakarta.ws.rs.ext.Provider;

import io.idempotent.jaxrs.fixtures.Database;
import io.idempotent.jaxrs.fixtures.OneRuntime;
import io.idempotent.jaxrs.fixtures.RunningServer;
import io.idempotent.testing.Page;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** What the README and the guide show runs, and their commands print what stands there. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the pages' commands are for a POSIX shell")
@OneRuntime
@Tag("slow")
class HowToPagesTest {

    /** Other beans of these tests are on the class path, too, and some of them need it. */
    private static RedisProcess redis;

    @TempDir
    Path folder;

    @BeforeAll
    static void startRedis() {
        redis = RedisProcess.started();
    }

    @AfterAll
    static void stopRedis() {
        redis.close();
    }

    private interface Play {
        void on(RunningServer server) throws Exception;
    }

    /** Serves the pages' classes, and types the pages' commands in order. */
    private void play(List<Page> pages, Play afterwards) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader tests = thread.getContextClassLoader();
        Page[] all = pages.toArray(Page[]::new);
        Page.Application types = Page.compiled(folder, all);
        Map<String, String> settings = new HashMap<>();
        for (Page page : all) {
            settings.putAll(page.settings());
        }
        settings.put("idempotent.store", "auto");
        settings.put("idempotent.datasource", "default");
        settings.put("idempotent.redis.address", redis.address());
        List<Class<?>> served = new ArrayList<>(List.of(TokenResource.class));
        Stream.of(types.types())
                .filter(type ->
                        type.isAnnotationPresent(jakarta.ws.rs.Path.class) || type.isAnnotationPresent(Provider.class))
                .forEach(served::add);
        thread.setContextClassLoader(types.loader());
        try (RunningServer server = RunningServer.with(settings, served.toArray(Class<?>[]::new))) {
            for (Page page : pages) {
                page.play(address(server));
            }
            afterwards.on(server);
        } finally {
            thread.setContextClassLoader(tests);
        }
    }

    private static UnaryOperator<String> address(RunningServer server) {
        return command -> command.replace("localhost:8080/shop", "127.0.0.1:" + server.port());
    }

    private static long rows(RunningServer server, String order) {
        return server.bean(Database.class).number("SELECT COUNT(*) FROM ledger WHERE order_no = '" + order + "'");
    }

    @Test
    void firstPage() throws Exception {
        play(List.of(Page.of("../README.md", "PaymentResource")), server -> {});
    }

    @Test
    void guide() throws Exception {
        List<Page> pages = List.of(
                Page.of("start/first-method.md"),
                Page.snippet("tutorial/Ledger"),
                Page.snippet("tutorial/LedgerResource"),
                Page.of("start/keys.md", "Payment", "PaymentDesk"),
                Page.snippet("tutorial/NotificationResource"),
                Page.snippet("tutorial/RefundResource"),
                Page.of("start/failures.md"));
        play(pages, server -> assertThat(rows(server, "bob")).isOne());
    }
}
