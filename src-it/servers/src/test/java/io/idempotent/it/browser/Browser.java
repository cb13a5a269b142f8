// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.browser;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;

import io.idempotent.it.ChildProcess;
import io.idempotent.it.EmptyDirectory;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Loopback;
import org.junit.jupiter.api.TestInfo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * One page in Chromium without a window, driven through the DevTools protocol. Chromium is found on the path, or named by the
 * system property {@code browser}.
 */
public final class Browser implements ScriptedPage {
    static final String MISSING = "No Chromium on the path; -Dbrowser=... names one";

    /** Chrome comes first, since Ubuntu's AppArmor allows only its sandbox. */
    private static final List<String> NAMES = List.of("google-chrome", "chromium", "chromium-browser", "chrome");

    private static final Duration LIMIT = Duration.ofMinutes(4);

    private final URI address;
    private final Runnable closing;
    private final Conversation page;

    private Browser(URI address, Runnable closing) {
        this.address = address;
        this.closing = closing;
        this.page = new Conversation(address);
        List.of("Page", "Runtime", "Log", "Network").forEach(domain -> send(domain + ".enable", Map.of()));
        // Each tab behaves as if it had a window of its own, so none stops polling.
        send("Emulation.setFocusEmulationEnabled", Map.of("enabled", true));
    }

    @Override
    public Browser newTab() {
        String id = send("Target.createTarget", Map.of("url", "about:blank")).getString("targetId");
        return new Browser(address.resolve(id), () -> send("Target.closeTarget", Map.of("targetId", id)));
    }

    /** Starts it for a test, which is skipped where there is none, and says so. */
    public static Browser start(TestInfo test, String... options) {
        assumeTrue(program().isPresent(), MISSING);
        Path directory = EmptyDirectory.at(
                Path.of("target/browser", test.getTestClass().orElseThrow().getSimpleName()));
        Browser browser = start(program().orElseThrow(), directory.toAbsolutePath(), List.of(options));
        browser.look(1200, 800, "light");
        return browser;
    }

    static Optional<Path> program() {
        String named = System.getProperty("browser", "");
        if (!named.isBlank()) {
            return Optional.of(Path.of(named));
        }
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** With a profile of its own in an empty directory. */
    private static Browser start(Path program, Path directory, List<String> options) {
        ProcessBuilder command = new ProcessBuilder(
                program.toString(),
                "--headless",
                "--hide-scrollbars",
                "--disable-gpu",
                "--disable-dev-shm-usage",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--force-color-profile=srgb",
                "--lang=en-GB",
                "--remote-debugging-address=" + Loopback.HOST,
                "--remote-debugging-port=0",
                "--user-data-dir=" + directory.resolve("profile"),
                "about:blank");
        command.command().addAll(options);
        if ("root".equals(System.getProperty("user.name"))) {
            // Chromium refuses to run as root with its sandbox; it sees pages of this machine alone.
            command.command().add("--no-sandbox");
        }
        ChildProcess process = ChildProcess.start(command, directory.resolve("browser.log"));
        try {
            return new Browser(address(process, directory.resolve("profile")), process::close);
        } catch (RuntimeException failed) {
            process.close();
            throw failed;
        }
    }

    /** Where its page can be talked to. Chromium writes the port into its profile. */
    private static URI address(ChildProcess process, Path profile) {
        Path file = profile.resolve("DevToolsActivePort");
        boolean open = Eventually.becomesTrue(
                LIMIT, () -> !process.isAlive() || pages(file).isPresent());
        return pages(file)
                .filter(page -> open)
                .orElseThrow(() -> new IllegalStateException("No browser. Its last lines:\n" + process.lastLines(20)));
    }

    private static Optional<URI> pages(Path file) {
        try {
            if (!Files.exists(file) || Files.readString(file).isBlank()) {
                return Optional.empty();
            }
            URI list = URI.create(
                    "http://" + Loopback.HOST + ":" + Files.readAllLines(file).get(0) + "/json/list");
            String body = HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(list).build(), BodyHandlers.ofString())
                    .body();
            try (JsonReader reader = Json.createReader(new StringReader(body))) {
                return reader.readArray().getValuesAs(JsonObject.class).stream()
                        .filter(page -> page.getString("type").equals("page"))
                        .map(page -> URI.create(page.getString("webSocketDebuggerUrl")))
                        .findFirst();
            }
        } catch (IOException notYet) {
            return Optional.empty();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the browser starts", stopped);
        }
    }

    /** Opens an address, and returns when something on the page is so. */
    public void open(URI address, String condition) {
        send("Page.navigate", Map.of("url", address.toString()));
        await(condition);
    }

    @Override
    public void load(URI address) {
        value("window.isLeft = true");
        open(address, "!window.isLeft && document.readyState === 'complete'");
    }

    /** The value of an expression in the page's own language. */
    public JsonValue value(String expression) {
        JsonObject answer = send(
                "Runtime.evaluate",
                Map.of("expression", expression, "returnByValue", true, "awaitPromise", true, "userGesture", true));
        if (answer.containsKey("exceptionDetails")) {
            throw new IllegalStateException(expression + ": " + answer.get("exceptionDetails"));
        }
        return answer.getJsonObject("result").getOrDefault("value", JsonValue.NULL);
    }

    @Override
    public String text(String expression) {
        return value(expression) instanceof JsonString text ? text.getString() : "";
    }

    /** Waits until an expression is true. A page that is being left has no answer. */
    public void await(String condition) {
        if (!Eventually.becomesTrue(LIMIT, () -> isTrue(condition))) {
            throw new AssertionError("Not in time: " + condition + ". The page says: "
                    + text("document.title + ': ' + document.body.innerText"));
        }
    }

    public boolean isTrue(String condition) {
        try {
            return value("Boolean(" + condition + ")").equals(JsonValue.TRUE);
        } catch (IllegalStateException notYet) {
            return false;
        }
    }

    /** Returns the rendered text of an element. */
    public String read(String selector) {
        return text(find(selector) + ".innerText");
    }

    /** Waits until an element has a text, and its first line is in the window with nothing in front of it. */
    public void awaitVisible(String selector, String text) {
        await("""
                ((node) => {
                  const box = node.getBoundingClientRect();
                  return node.innerText.includes(%s) && node.contains(document.elementFromPoint(box.left + 10, box.top + 10));
                })(%s)""".formatted(Json.createValue(text), find(selector)));
    }

    /** Moves the focus to an element, which must be able to take it. */
    public void focus(String selector) {
        value(find(selector) + ".focus()");
        assertThat(isTrue("document.activeElement === " + find(selector)))
                .as("focus on " + selector)
                .isTrue();
    }

    /** Replaces the text of a field by typing. */
    public void fill(String selector, String text) {
        focus(selector);
        value("document.activeElement.select()");
        type(text);
    }

    private static String find(String selector) {
        return "document.querySelector(" + Json.createValue(selector) + ")";
    }

    /** Presses a key where the focus is, as a person does. */
    public void press(Key key) {
        for (String type : List.of("keyDown", "keyUp")) {
            send(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type",
                            type,
                            "key",
                            key.name,
                            "code",
                            key.name,
                            "windowsVirtualKeyCode",
                            key.code,
                            "text",
                            key.text));
        }
    }

    /** Writes where the focus is. */
    public void type(String text) {
        send("Input.insertText", Map.of("text", text));
    }

    /** Sets the size of the window and what its user prefers. */
    public void look(int width, int height, String colors) {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        JsonObject scheme = Json.createObjectBuilder()
                .add("name", "prefers-color-scheme")
                .add("value", colors)
                .build();
        send(
                "Emulation.setEmulatedMedia",
                Map.of("features", Json.createArrayBuilder().add(scheme).build()));
    }

    /** Takes a picture of what is seen. */
    public void picture(Path file) {
        // A tab in the background paints only rarely.
        send("Page.bringToFront", Map.of());
        String picture = send("Page.captureScreenshot", Map.of("format", "png")).getString("data");
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, Base64.getDecoder().decode(picture));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Returns the errors that this tab has logged, such as a script that has thrown or could not be loaded. */
    public List<String> listErrors() {
        return List.copyOf(page.complaints);
    }

    /** No error, nothing asked for that is not there, no breach of a page's policy, and no other host than that of an address. */
    public void assertClean(URI address) {
        assertThat(page.complaints).isEmpty();
        assertThat(page.hosts).containsOnly(address.getHost() + ":" + address.getPort());
    }

    /** Sends a command of the DevTools protocol. */
    public JsonObject send(String method, Map<String, Object> parameters) {
        return page.send(method, parameters);
    }

    @Override
    public void close() {
        page.socket.abort();
        closing.run();
    }

    /** Keys that do more than write. */
    public enum Key {
        TAB("Tab", 9, ""),
        ENTER("Enter", 13, "\r"),
        ESCAPE("Escape", 27, "");

        private final String name;
        private final int code;
        private final String text;

        Key(String name, int code, String text) {
            this.name = name;
            this.code = code;
            this.text = text;
        }
    }

    /** Questions and answers by number, and events between them. */
    private static final class Conversation implements WebSocket.Listener {
        private final AtomicInteger numbers = new AtomicInteger();
        private final Map<Integer, CompletableFuture<JsonObject>> open = new ConcurrentHashMap<>();
        private final Queue<String> complaints = new ConcurrentLinkedQueue<>();
        private final Queue<String> hosts = new ConcurrentLinkedQueue<>();
        private final StringBuilder begun = new StringBuilder();
        private final WebSocket socket;

        Conversation(URI address) {
            socket = HttpClient.newHttpClient()
                    .newWebSocketBuilder()
                    .buildAsync(address, this)
                    .join();
        }

        JsonObject send(String method, Map<String, Object> parameters) {
            int number = numbers.incrementAndGet();
            CompletableFuture<JsonObject> answer = new CompletableFuture<>();
            open.put(number, answer);
            JsonObject question = Json.createObjectBuilder()
                    .add("id", number)
                    .add("method", method)
                    .add("params", Json.createObjectBuilder(parameters))
                    .build();
            socket.sendText(question.toString(), true).join();
            JsonObject said =
                    answer.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS).join();
            if (said.containsKey("error")) {
                throw new IllegalStateException(method + ": " + said.get("error"));
            }
            return said.getJsonObject("result");
        }

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean last) {
            begun.append(part);
            if (last) {
                try (JsonReader reader = Json.createReader(new StringReader(begun.toString()))) {
                    hear(reader.readObject());
                }
                begun.setLength(0);
            }
            from.request(1);
            return CompletableFuture.completedStage(null);
        }

        private void hear(JsonObject said) {
            if (said.containsKey("id")) {
                Optional.ofNullable(open.remove(said.getInt("id"))).ifPresent(answer -> answer.complete(said));
                return;
            }
            JsonObject event = said.getJsonObject("params");
            switch (said.getString("method")) {
                case "Runtime.exceptionThrown" -> complaints.add(event.toString());
                case "Log.entryAdded" -> {
                    if (event.getJsonObject("entry").getString("level").equals("error")) {
                        complaints.add(event.toString());
                    }
                }
                case "Network.requestWillBeSent" -> {
                    URI address = URI.create(event.getJsonObject("request").getString("url"));
                    if (address.getHost() != null) {
                        hosts.add(address.getHost() + ":" + address.getPort());
                    }
                }
                default -> {}
            }
        }
    }
}
