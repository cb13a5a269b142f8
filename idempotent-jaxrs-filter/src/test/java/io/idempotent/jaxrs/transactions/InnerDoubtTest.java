// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.transactions;

import java.net.http.HttpResponse;

import io.idempotent.jaxrs.fixtures.AbstractHttpTest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An idempotent request whose method calls an operation that is in doubt and acknowledges it for its own callers. */
class InnerDoubtTest extends AbstractHttpTest {

    @ParameterizedTest
    @ValueSource(strings = {"alone/doubtful", "later/doubtful"})
    void acknowledgementOfAnotherOperation_isNotForThisClient(String path) throws Exception {
        for (int time = 0; time < 2; time++) {
            HttpResponse<byte[]> answer = send(post(ann(path, "inner"), "text/plain", "x"));

            assertThat(answer.statusCode()).isEqualTo(409);
            assertThat(problem(answer)).isEqualTo("in-doubt");
            assertThat(isReplay(answer)).isFalse();
        }
    }
}
