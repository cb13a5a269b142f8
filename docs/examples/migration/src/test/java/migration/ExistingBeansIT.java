// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Adds the library to a cached entity, a batch job and a consumer with an inbox, each with its harm and its cure. */
class ExistingBeansIT {
    private static final String ALL_LINES = "1, 2, 3, 4, 5, 6, 7, 8, 9";
    private static Server server;

    private final String id = UUID.randomUUID().toString();

    @BeforeAll
    static void start() throws IOException {
        server = new Server(Map.of("database.url", "jdbc:h2:./target/tests-" + UUID.randomUUID() + ";WRITE_DELAY=0"));
        server.start();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        server.kill();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "row-lock"})
    void tenIncrements_allCount_althoughTheEntityIsCached(String variant) {
        post("stock");
        for (int turn = 0; turn < 5; turn++) {
            assertThat(post("stock/" + variant).statusCode()).isEqualTo(204);
            assertThat(post("stock/other-node").statusCode()).isEqualTo(204);
        }

        assertThat(get("stock?id=" + id)).isEqualTo("10");
    }

    @Test
    void skippedLine_inTheChunksTransaction_rollsBackGoodLines() {
        assertThat(importFile("harmed", "3")).doesNotContain("1", "2");
        assertThat(importFile("harmed", "none")).isEqualTo(ALL_LINES);
    }

    @Test
    void skippedLine_inItsOwnTransaction_isTheOnlyOneLeftForTheNextImport() {
        assertThat(importFile("cured", "3")).isEqualTo("1, 2, 4, 5, 6, 7, 8, 9");
        assertThat(importFile("cured", "none")).isEqualTo(ALL_LINES);
    }

    @ParameterizedTest
    @CsvSource({
        "before, harmed, 'booked, booked'",
        "before, cured, booked",
        "cured, cured, booked",
        "cured, before, 'booked, booked'"
    })
    void resentEvent_isBookedAgain_unlessTheHandlerSeesTheFirstBooking(String first, String second, String entries) {
        assertThat(post("inbox/" + first).statusCode()).isEqualTo(204);
        assertThat(post("inbox/" + second).statusCode()).isEqualTo(204);

        assertThat(readEntries()).isEqualTo(entries);
    }

    @Test
    void redeliveryAfterACrash_runsAtOnceOnlyWithAClaimedKey() throws Exception {
        post("inbox/pause");
        var reserved = server.sendAsync(request("inbox/harmed"));
        var claimed = server.sendAsync(request("inbox/cured"));
        await().atMost(Duration.ofMinutes(1)).until(() -> get("inbox/pause").equals("2"));
        int concurrentDuplicate = post("inbox/cured").statusCode();

        server.kill();
        server.start();

        assertThat(concurrentDuplicate).isEqualTo(409);
        assertThat(List.of(reserved, claimed)).allMatch(CompletableFuture::isCompletedExceptionally);
        assertThat(post("inbox/harmed").statusCode()).isEqualTo(409);
        assertThat(post("inbox/cured").statusCode()).isEqualTo(204);
        assertThat(readEntries()).isEqualTo("booked");
    }

    private String importFile(String variant, String badLine) {
        HttpResponse<String> started = post("imports?variant=" + variant + "&badLine=" + badLine);
        assertThat(started.statusCode()).isEqualTo(200);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> get("imports?execution=" + started.body()).matches("COMPLETED|FAILED"));
        return readEntries();
    }

    private String readEntries() {
        return get("journal?order=" + id);
    }

    private static String get(String path) {
        return server.send(server.request("api/" + path)).body();
    }

    private HttpResponse<String> post(String path) {
        return server.send(request(path));
    }

    private HttpRequest.Builder request(String path) {
        String separator = path.contains("?") ? "&" : "?";
        return server.request("api/" + path + separator + "id=" + id).POST(HttpRequest.BodyPublishers.noBody());
    }
}
