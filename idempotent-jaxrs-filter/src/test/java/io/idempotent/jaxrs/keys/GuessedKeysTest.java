// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.keys;

import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.idempotent.it.hidden.Wire;
import io.idempotent.it.ordinary.OrdinaryFilters;
import io.idempotent.jaxrs.fixtures.RetryNode;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A shared operation gives another caller neither hidden nor altered data, and the log explains a rejection. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GuessedKeysTest {
    private RetryNode node;

    @Test
    void headerThatAFilterHidesFromAStranger_staysHidden() {
        HttpResponse<byte[]> first = send("headers", "1", node.login("ann"));
        HttpResponse<byte[]> stranger = send("headers", "1", Map.of("Outside", "yes"));
        HttpResponse<byte[]> retry = send("headers", "1", node.login("ann"));

        assertThat(Wire.body(stranger)).contains("answer-gone");
        assertThat(Wire.body(retry)).isEqualTo(Wire.body(first));
        assertThat(stranger.headers().map()).doesNotContainKeys("Link", "X-Margin");
        for (String name : List.of("Link", "X-Margin", "X-Cost", "X-Via")) {
            assertThat(retry.headers().allValues(name))
                    .isNotEmpty()
                    .isEqualTo(first.headers().allValues(name));
        }
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "ann, ann", "ann, bob"})
    void headerThatADeclaredFilterAdds_isNotStored_andHasTheValueOfTheDuplicate(String user, String other) {
        String key = UUID.randomUUID().toString();
        String token = send("plainRecord", key, node.login(user))
                .headers()
                .firstValue("Access-Token")
                .orElseThrow();
        HttpResponse<byte[]> duplicate = send("plainRecord", key, node.login(other));

        assertThat(duplicate.statusCode()).isEqualTo(200);
        assertThat(duplicate.headers().allValues("Access-Token"))
                .isEqualTo(duplicate.request().headers().allValues("traceparent"));
        assertThat(recordsWith(Wire.body(duplicate))).isOne();
        assertThat(recordsWith(token)).isZero();
    }

    /** The last column names the method to which the remedy has been applied. */
    @ParameterizedTest
    @CsvSource({
        "undeclared, @RepeatableProvider, plainRecord",
        "view, can be deserialized, plainRecord",
        "stream, can be deserialized, plainRecord",
        "map, can be deserialized, plainRecord",
        "inspectedView, can be deserialized, inspectedRecord"
    })
    void rejection_namesARemedyThatWorks(String method, String remedy, String cured) {
        send(method, "2", node.login("ann"));

        assertThat(Wire.body(send(method, "2", node.login("bob")))).contains("answer-gone");
        assertThat(node.log().lines())
                .filteredOn(line -> line.startsWith("IDEMPOTENT-482") && line.contains("#" + method + "'"))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains(remedy);
        assertReplayedToAnotherUser(cured);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ofService", "generic"})
    void listInAResponse_isShared_althoughOnlyASignatureNamesItsClass(String method) {
        String first = Wire.body(send(method, "4", node.login("ann")));

        assertThat(Wire.body(send(method, "4", node.login("bob"))))
                .startsWith("[{\"id\"")
                .isEqualTo(first);
    }

    @Test
    void writer_countsOnlyForAnEntityThatItWrites() {
        assertReplayedToAnotherUser("declined");
        assertThat(node.log()).doesNotContain("DescriptionWriter");

        assertThat(Wire.body(send("written", "3", node.login("ann")))).isEqualTo("en");
        assertThat(Wire.body(send("written", "3", node.login("ann")))).isEqualTo("en");
        assertThat(Wire.body(send("written", "3", node.login("bob")))).contains("answer-gone");
        assertThat(node.log()).containsOnlyOnce("Notices.DescriptionWriter is not declared repeatable");
    }

    @Test
    void startup_namesEachUndeclaredFilterOnce_withItsCostAndTheEdit() {
        assertThat(node.log().lines())
                .filteredOn(line -> line.contains("Notices.OfficeHeaders"))
                .singleElement(InstanceOfAssertFactories.STRING)
                .contains("commits a third time", "answer-gone", "@RepeatableProvider");
        assertThat(node.log()).doesNotContain("Inspector is not declared", "DeclaredCors is not declared");
    }

    @BeforeAll
    void start() throws Exception {
        node = new RetryNode(Notices.class, OrdinaryFilters.class);
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private void assertReplayedToAnotherUser(String method) {
        String key = UUID.randomUUID().toString();
        String first = Wire.body(send(method, key, node.login("ann")));

        assertThat(Wire.body(send(method, key, node.login("bob"))))
                .startsWith("{\"id\"")
                .isEqualTo(first);
    }

    private long recordsWith(String text) {
        return node.database()
                .number("SELECT COUNT(*) FROM idempotency_reservation WHERE UTF8TOSTRING(result) LIKE '%" + text
                        + "%'");
    }

    private HttpResponse<byte[]> send(String method, String key, Map<String, String> more) {
        Map<String, String> headers = new HashMap<>(Wire.newHeaders());
        headers.put("Event", key);
        headers.putAll(more);
        return node.post("notices/" + method, headers).join();
    }
}
