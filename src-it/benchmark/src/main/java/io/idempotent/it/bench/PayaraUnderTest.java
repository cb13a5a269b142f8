// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.idempotent.it.ChildProcess;
import io.idempotent.it.Patience;
import io.idempotent.it.PayaraMicro;
import io.idempotent.testing.Loopback;

/** Payara Micro with both JIT compilers, as in production. */
record PayaraUnderTest(ChildProcess process, URI address) implements AutoCloseable {
    static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration START_LIMIT = Duration.ofMinutes(4);

    /** The tests save start-up time with this option, which would make the server slow here. */
    private static final String ONE_COMPILER = "-XX:TieredStopAtLevel=1";

    static PayaraUnderTest start(Path directory, List<String> switches, Map<String, String> environment) {
        Path jar = Path.of(System.getProperty("payara.jar")).toAbsolutePath();
        int port = Loopback.freePort();
        List<String> command = new ArrayList<>(
                PayaraMicro.command(Path.of(System.getProperty("java.home")), jar, directory, port, switches));
        command.remove(ONE_COMPILER);
        ProcessBuilder program = new ProcessBuilder(command).directory(directory.toFile());
        program.environment().putAll(environment);
        return new PayaraUnderTest(
                ChildProcess.start(program, directory.resolve("payara.log")),
                URI.create("http://" + Loopback.HOST + ":" + port + "/"));
    }

    /** Waits until a GET request for the path gets 200. */
    void await(String path) {
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest look = HttpRequest.newBuilder(address.resolve(path))
                .timeout(REQUEST_TIMEOUT)
                .build();
        if (!Patience.of(START_LIMIT).until(() -> process.isAlive() && answers(client, look))) {
            throw new IllegalStateException("Payara Micro did not start:\n" + process.lastLines(40));
        }
    }

    private static boolean answers(HttpClient client, HttpRequest look) {
        try {
            return client.send(look, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopped);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
