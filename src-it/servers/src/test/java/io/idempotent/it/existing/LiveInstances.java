// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.existing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.idempotent.it.server.Deployment;
import io.idempotent.it.server.Http;
import io.idempotent.it.server.ServerUnderTest;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.testing.Eventually;
import io.idempotent.testing.Jdk;
import io.idempotent.testing.archive.Libraries;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that no kind of call leaves an instance behind, of the library's classes or of the application's beans. */
final class LiveInstances {
    private static final int CALLS = 40;
    private static final Pattern HISTOGRAM_ROW = Pattern.compile(
            "(\\d+) +\\d+ +(io\\.idempotent\\S+|\\S+(?:RequestContextController|Principal|ContextualInstance)\\S*)");

    final Deployment war = Deployment.of(
            "every",
            ExistingApplicationIT.war(
                            "every",
                            Libraries.own(),
                            "idempotent.reconcile.interval=1s",
                            "idempotent.http.token.per-minute=1000")
                    .addClasses(EveryCall.class, OneApplication.class),
            "api/every");

    void assertOn(ServerUnderTest server) throws IOException {
        Http http = new Http(server.address(war));
        callEachKind(http);
        Map<String, Integer> before = count(server);
        callEachKind(http);
        Map<String, Integer> growth = count(server);
        growth.replaceAll((type, instances) -> instances - before.getOrDefault(type, 0));

        // RecentKeys remembers the digests of the last 10,000 keys.
        growth.keySet().removeAll(Set.of(Digest.class.getName(), Bytes.class.getName()));

        assertThat(growth).containsKey(EveryCall.Spi.class.getName());
        assertThat(growth.entrySet())
                .filteredOn(type -> type.getValue() >= CALLS / 2)
                .isEmpty();
    }

    private static void callEachKind(Http http) {
        int reconciled = Integer.parseInt(http.get("every"));
        for (int i = 0; i < CALLS; i++) {
            String key = UUID.randomUUID().toString();
            assertThat(Stream.of(
                                    http.keyed("every/header", key, "tea"),
                                    http.keyed("every/header", key, "tea"),
                                    http.keyed("every/header", key, "milk"),
                                    http.json("POST", "every/header", "keyless"),
                                    http.keyed("every/token", http.token(), "jam"),
                                    http.call("every/methods/" + key),
                                    http.call("every/guest"),
                                    http.call("every/doubt/" + key))
                            .map(Http::text))
                    .containsExactly("tea", "tea", "rendered", "keyless", "jam", key + key, "rendered", "in doubt");
        }
        Eventually.holds(Duration.ofMinutes(2), () -> Integer.parseInt(http.get("every")) >= reconciled + CALLS);
    }

    private static Map<String, Integer> count(ServerUnderTest server) throws IOException {
        ProcessHandle jvm = server.processes().stream()
                .filter(process -> process.info().command().orElse("").endsWith("java"))
                .findFirst()
                .orElseThrow();
        Process jcmd =
                new ProcessBuilder(Jdk.own().program("jcmd"), String.valueOf(jvm.pid()), "GC.class_histogram").start();
        return HISTOGRAM_ROW
                .matcher(new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .results()
                .collect(Collectors.toMap(
                        row -> row.group(2), row -> Integer.parseInt(row.group(1)), Integer::sum, HashMap::new));
    }
}
