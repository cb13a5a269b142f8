// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package orders;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import static org.awaitility.Awaitility.await;

/** A client of either endpoint. */
interface Client {
    /** Makes one call, and returns the order's number. */
    long place(String requestId, String article, int quantity) throws Exception;

    boolean shouldRetry(Throwable failure);

    /** Returns the id of the refusal that the failure reports, such as "key-reused". */
    String refusal(Exception failure);

    String url();

    default long placeWithRetries(String requestId, String article, int quantity) {
        return await().atMost(Duration.ofMinutes(8))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .dontCatchUncaughtExceptions()
                .ignoreExceptionsMatching(this::shouldRetry)
                .until(() -> place(requestId, article, quantity), Objects::nonNull);
    }

    /** Orders one piece from another process, which a test can kill before the response arrives. */
    default Process placeInAnotherProcess(String requestId, String article) throws IOException {
        var arguments = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
        arguments.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), Client.class.getName(), url(), requestId, article));
        return Server.java(Path.of("target/client.log"), arguments).start();
    }

    static void main(String[] arguments) throws Exception {
        String url = arguments[0];
        Client client = url.startsWith("http:") ? new SoapClient(url) : new EjbClient(url);
        client.place(arguments[1], arguments[2], 1);
    }
}
