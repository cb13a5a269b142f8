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
import io.idempotent.jaxrs.fixtures.TestLogin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A key expression gives another caller neither hidden nor altered data, and the log explains a rejection. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GuessedKeysTest {
    private RetryNode node;

    @Test
    void headerThatAFilterHidesFromAStranger_staysHidden() {
        HttpResponse<byte[]> first = send("headers", "1", Map.of());
        HttpResponse<byte[]> stranger = send("headers", "1", Map.of("Outside", "yes"));
        HttpResponse<byte[]> retry = send("headers", "1", Map.of());

        assertThat(List.of(stranger, retry)).map(Wire::body).containsOnly(Wire.body(first));
        assertThat(stranger.headers().map())
                .doesNotContainKeys("Link", "X-Margin")
                .containsEntry("X-Cost", List.of("*"));
        for (String name : List.of("Link", "X-Margin", "X-Cost", "X-Via")) {
            assertThat(retry.headers().allValues(name))
                    .isNotEmpty()
                    .isEqualTo(first.headers().allValues(name));
        }
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "ann, ann", "ann, bob"})
    void headerThatAFilterAdds_isNotStored_andHasTheValueOfTheDuplicate(String user, String other) {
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

    @ParameterizedTest
    @CsvSource({"ann, ''", "'', ann", TestLogin.UNREADABLE + ", ''"})
    void userAndAnonymousCaller_areNeverOneCaller(String user, String other) {
        String key = UUID.randomUUID().toString();
        send("view", key, node.login(user));

        assertThat(Wire.body(send("view", key, node.login(other)))).contains("answer-gone");
    }

    @Test
    void copyWithANewId_isNotReplayed() {
        assertReplayedToAnotherUser("declaredTicket");
    }

    /** The last column names the method to which the remedy has been applied. */
    @ParameterizedTest
    @CsvSource({
        "view, cannot deserialize its entity, make a record, plainRecord",
        "localizedTicket, cannot deserialize its entity, make a record, plainRecord",
        "stream, its body is a stream, make a record, plainRecord",
        "map, see warning 323, make a record, plainRecord",
        "inspectedView, a filter needs its entity, make a record, inspectedRecord",
        "inspectedStamp, has other values after it is deserialized, Return a record, inspectedRecord",
        "stamp, the rebuilt one differs, ResponseKind$Stamped, declaredStamp"
    })
    void rejection_namesItsCause_andARemedyThatWorks(String method, String cause, String remedy, String cured) {
        send(method, "2", node.login("ann"));

        assertThat(Wire.body(send(method, "2", node.login("bob")))).contains("answer-gone");
        assertThat(node.log().lines())
                .filteredOn(line -> line.startsWith("IDEMPOTENT-481") && line.contains("#" + method + "("))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).contains(cause, remedy));
        assertReplayedToAnotherUser(cured);
    }

    @Test
    void writer_countsOnlyForAnEntityThatItWrites() {
        String first = Wire.body(send("declined", "3", Map.of()));

        assertThat(Wire.body(send("declined", "3", Map.of()))).isEqualTo(first);
        assertThat(node.log()).doesNotContainPattern("IDEMPOTENT-480 .*DescriptionWriter");

        assertThat(Wire.body(send("written", "3", Map.of()))).isEqualTo("en");
        assertThat(Wire.body(send("written", "3", Map.of()))).contains("answer-gone");
        assertThat(node.log())
                .containsPattern("IDEMPOTENT-480 .*DescriptionWriter")
                .containsPattern("#written.*its own writer.*set anonymous = ALLOW");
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
