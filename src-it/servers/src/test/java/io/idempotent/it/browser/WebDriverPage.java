// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import jakarta.json.Json;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;

import io.idempotent.it.ChildProcess;
import io.idempotent.it.EmptyDirectory;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Loopback;

/** One page in Firefox or WebKitGTK, which lack the DevTools protocol of {@link Browser}. */
public final class WebDriverPage implements ScriptedPage {
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** With these preferences, Firefox sends no telemetry and no other request of its own. */
    private static final Map<String, Object> OFFLINE_FIREFOX = Map.of(
            "datareporting.healthreport.uploadEnabled", false,
            "datareporting.policy.dataSubmissionEnabled", false,
            "toolkit.telemetry.enabled", false,
            "app.normandy.enabled", false,
            "network.captive-portal-service.enabled", false,
            "network.connectivity-service.enabled", false,
            "network.dns.disabled", true,
            "network.proxy.type", 0,
            "network.trr.mode", 5);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port = Loopback.freePort();
    private final ChildProcess driver;
    private final String session;

    public static ScriptedPage inFirefox(Map<String, Object> preferences) {
        Programs.assumeInstalled("firefox", "geckodriver");
        Map<String, Object> all = new HashMap<>(OFFLINE_FIREFOX);
        all.putAll(preferences);
        return new WebDriverPage(
                "firefox",
                new ProcessBuilder("geckodriver", "--websocket-port=0"),
                Map.of("moz:firefoxOptions", Map.of("args", List.of("-headless"), "prefs", all)));
    }

    /** WebKitGTK has the engine of Safari. It needs a display. */
    public static WebDriverPage inWebKit() {
        Programs.assumeInstalled("WebKitWebDriver", "xvfb-run");
        ProcessBuilder program = new ProcessBuilder("xvfb-run", "--auto-servernum", "WebKitWebDriver");
        program.environment().put("WEBKIT_DISABLE_COMPOSITING_MODE", "1");
        return new WebDriverPage("webkit", program, Map.of());
    }

    private WebDriverPage(String name, ProcessBuilder program, Map<String, Object> capabilities) {
        program.command().addAll(List.of("--host=" + Loopback.HOST, "--port=" + port));
        driver = ChildProcess.start(
                program, EmptyDirectory.at(Path.of("target/browser", name)).resolve("driver.log"));
        try {
            Eventually.holds(LIMIT, () -> !driver.isAlive() || isListening());
            JsonValue created = post("session", Map.of("capabilities", Map.of("alwaysMatch", capabilities)));
            session = "session/" + created.asJsonObject().getString("sessionId");
            post(session + "/timeouts", Map.of("script", LIMIT.toMillis()));
        } catch (RuntimeException | AssertionError failed) {
            driver.close();
            throw new IllegalStateException("No browser. Its driver's last lines:\n" + driver.lastLines(20), failed);
        }
    }

    private boolean isListening() {
        try {
            send(request("status"));
            return true;
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }

    @Override
    public void load(URI address) {
        post(session + "/url", Map.of("url", address.toString()));
    }

    @Override
    public String text(String script) {
        String evaluation = """
                return Promise.resolve(window.eval(arguments[0]))
                  .then((value) => typeof value === "string" ? value : "")""";
        JsonValue value = post(session + "/execute/sync", Map.of("script", evaluation, "args", List.of(script)));
        return ((JsonString) value).getString();
    }

    /** The driver has one current tab, so each command of the new tab first switches to it. */
    @Override
    public ScriptedPage newTab() {
        String handle = post(session + "/window/new", Map.of("type", "window"))
                .asJsonObject()
                .getString("handle");
        return new Tab(handle);
    }

    private final class Tab implements ScriptedPage {
        private final String handle;

        Tab(String handle) {
            this.handle = handle;
        }

        private WebDriverPage select() {
            post(session + "/window", Map.of("handle", handle));
            return WebDriverPage.this;
        }

        @Override
        public void load(URI address) {
            select().load(address);
        }

        @Override
        public String text(String script) {
            return select().text(script);
        }

        @Override
        public ScriptedPage newTab() {
            return select().newTab();
        }

        @Override
        public void close() {
            select().send(request(session + "/window").DELETE());
        }
    }

    @Override
    public void close() {
        try (driver) {
            send(request(session).DELETE());
        }
    }

    private JsonValue post(String path, Map<String, Object> parameters) {
        String body = Json.createObjectBuilder(parameters).build().toString();
        return send(request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + Loopback.HOST + ":" + port + "/" + path))
                .timeout(LIMIT);
    }

    private JsonValue send(HttpRequest.Builder request) {
        try {
            HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(response + ": " + response.body());
            }
            try (JsonReader reader = Json.createReader(new StringReader(response.body()))) {
                return reader.readObject().getOrDefault("value", JsonValue.NULL);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the browser runs a command", stopped);
        }
    }
}
