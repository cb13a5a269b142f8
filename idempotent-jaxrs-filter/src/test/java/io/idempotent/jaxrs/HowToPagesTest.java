// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import jakarta.ws.rs.ext.Provider;

import io.idempotent.jaxrs.testing.Database;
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
import static org.junit.jupiter.api.Assumptions.abort;

/** What the README, the guide and the order form show runs, and their commands print what stands there. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the pages' commands are for a POSIX shell")
@Tag("one-runtime")
@Tag("slow")
class HowToPagesTest {
    private static final String BROWSER = """
            const output = {};
            const listeners = [];
            const form = { addEventListener: (type, listener) => listeners.push(listener), querySelector: () => output };
            globalThis.document = { getElementById: () => form };
            globalThis.FormData = class { *[Symbol.iterator]() { yield ["number", "SO-8"]; yield ["amount", "5.00"]; } };
            const send = globalThis.fetch;
            globalThis.fetch = (path, request) => send("http://127.0.0.1:%d/" + path.replace("api/", ""), request);
            { %s }
            await Promise.all([1, 2].map(() => listeners[0]({ preventDefault() {} })));
            console.log(output.textContent);
            """;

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

    private static Page ledger() throws IOException {
        return Page.of("guide/first-method.md", "Ledger", "LedgerResource");
    }

    /** Serves the pages' classes and those that they borrow from other pages, and types the pages' commands in order. */
    private void play(List<Page> borrowed, List<Page> pages, Play afterwards) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader tests = thread.getContextClassLoader();
        Page[] all = Stream.concat(borrowed.stream(), pages.stream()).toArray(Page[]::new);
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
        play(List.of(), List.of(Page.of("../README.md", "PaymentResource")), server -> {});
    }

    @Test
    void form() throws Exception {
        String shop = "docs/examples/shop/src/main/";
        play(List.of(ledger()), List.of(Page.ofSources(shop + "java/shop", "OrderResource")), server -> {
            clickTwice(Page.source(shop + "webapp/order.html"), server);
            assertThat(rows(server, "SO-8")).isOne();
        });
    }

    /** Runs the page's script as a browser does, where Node.js is installed, and hits the button twice. */
    private void clickTwice(String html, RunningServer server) throws Exception {
        String page = html.replaceAll("(?s).*<script>(.*)</script>.*", "$1");
        Path script = Files.writeString(folder.resolve("page.mjs"), BROWSER.formatted(server.port(), page));
        try {
            Process node = new ProcessBuilder("node", script.toString())
                    .redirectErrorStream(true)
                    .start();
            assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("Ordered: SO-8");
        } catch (IOException notInstalled) {
            abort("Node.js is not installed");
        }
    }

    @Test
    void guide() throws Exception {
        List<Page> pages =
                List.of(Page.of("guide/first-method.md"), Page.of("guide/keys.md"), Page.of("guide/failures.md"));
        play(List.of(), pages, server -> assertThat(rows(server, "bob")).isOne());
    }
}
