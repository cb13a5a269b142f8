// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import java.net.http.HttpResponse;
import java.util.List;

import io.idempotent.it.server.Http;

import static io.idempotent.it.matrix.ServerSuite.assertSameResponse;
import static io.idempotent.it.matrix.ServerSuite.fresh;
import static org.assertj.core.api.Assertions.assertThat;

/** Checks the scenarios whose annotations have no options. */
record PlainDefaults(Http http) {
    void assertHeaderIsTheKey(String method) {
        String path = "plain/" + method;
        String key = fresh();
        HttpResponse<byte[]> first = http.keyed(path, key, key);
        HttpResponse<byte[]> retry = http.keyed(path, key, key);

        assertSameResponse(first, retry, 200);
        assertThat(first.headers().firstValue("Idempotent-Replayed")).isEmpty();
        assertThat(retry.headers().firstValue("Idempotent-Replayed")).hasValue("true");
        assertThat(http.keyed(path, key, "changed").statusCode()).isEqualTo(422);
        assertThat(http.strange(path, key, key).statusCode()).isEqualTo(401);
        assertThat(http.effects(key)).isEqualTo(1);

        assertThat(http.keyed(path, fresh(), key).body()).isNotEqualTo(first.body());
        assertThat(http.effects(key)).isEqualTo(2);
    }

    void assertCaughtFailureDoesNotCommit() {
        String key = fresh();
        assertThat(http.call("plain/caught/" + key).statusCode()).isGreaterThanOrEqualTo(500);
        assertThat(http.effects(key)).isZero();

        assertThat(Http.text(http.call("plain/caught/" + key))).isEqualTo("booked");
        assertThat(Http.text(http.call("plain/caught/" + key))).isEqualTo("booked");
        assertThat(http.effects(key)).isEqualTo(1);
    }

    void assertEarlyEventRunsAgain() {
        String key = fresh();
        String path = "plain/status/" + key + "?status=";
        for (int status : List.of(404, 409)) {
            assertThat(http.call(path + status).statusCode()).isEqualTo(status);
            assertThat(http.effects(key)).isZero();
        }

        assertSameResponse(http.call(path + 200), http.call(path + 200), 200);
        assertThat(http.effects(key)).isEqualTo(1);
    }

    void assertReleaseJoinsItsCaller() {
        String key = fresh();
        http.call("plain/booked/" + key);

        assertThat(http.call("plain/released/" + key + "?fails=true").statusCode())
                .isEqualTo(402);
        assertThat(http.call("plain/booked/" + key).statusCode()).isEqualTo(204);
        assertThat(http.effects(key)).isEqualTo(1);

        assertThat(http.call("plain/released/" + key).statusCode()).isEqualTo(204);
        http.call("plain/booked/" + key);
        assertThat(http.effects(key)).isEqualTo(2);
    }
}
