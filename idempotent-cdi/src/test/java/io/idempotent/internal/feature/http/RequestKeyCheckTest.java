// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.List;
import java.util.Optional;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.value.result.JsonbResultCodec;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which methods with a key from the HTTP request fail deployment. The HTTP module tests the valid methods. */
class RequestKeyCheckTest {

    private static final String NO_RESOURCE =
            "a one-time token needs a JAX-RS resource method; annotate the one that serves the request, or set type = HEADER";

    private static final String NO_RESPONSE =
            "'replayStatuses' is for a resource method that has a header key or returns a Response; use 'replayOn'";

    private static String problem(int id, String bean, String text) {
        return "IDEMPOTENT-" + id + " " + RequestKeyCheckTest.class.getName() + "$" + bean + "#call(): " + text;
    }

    @Test
    void withoutTheModule_noKeyComesWithARequest() {
        assertThat(problems(Header.class, false))
                .containsExactly(problem(
                        132,
                        "Header",
                        "the key comes from the HTTP request, but idempotent-jaxrs-filter is not on the class"
                                + " path; add it, or use key expressions"));
    }

    @Test
    void methodThatServesNoRequest_takesItsCallersKey() {
        assertThat(problems(Header.class, true)).isEmpty();
    }

    @Test
    void keyExpressions_areForArguments() {
        assertThat(problems(WithKey.class, true))
                .containsExactly(
                        problem(134, "WithKey", "the key comes from the HTTP request; remove 'key', or remove 'type'"));
    }

    @Test
    void tokenThatRunsAgain_isRejected() {
        assertThat(problems(Again.class, true))
                .containsExactly(
                        problem(133, "Again", NO_RESOURCE),
                        problem(
                                135,
                                "Again",
                                "a one-time token runs once; RUN_AGAIN would let it run twice, so remove 'whenSucceeded'"));
    }

    @Test
    void statusesThatCannotBeFinalResponses_areRejected() {
        assertThat(problems(Statuses.class, true))
                .containsExactlyInAnyOrder(
                        problem(131, "Statuses", NO_RESPONSE), status(409), status(401), status(500));
    }

    private static String status(int status) {
        return problem(
                136,
                "Statuses",
                "'replayStatuses' names " + status + ", which is not a final response and"
                        + " cannot be replayed; remove it. A status must be from 400 to 499, and must not invite a"
                        + " retry, as 429 does");
    }

    @Test
    void statusesOfArguments_areRejected() {
        assertThat(problems(Arguments.class, true)).containsExactly(problem(131, "Arguments", NO_RESPONSE));
    }

    private static List<String> problems(Class<?> bean, boolean hasHttpModule) {
        Settings settings =
                SettingsReader.read(name -> name.equals("idempotent.store") ? Optional.of("memory") : Optional.empty());
        return new BeanClassCheck(new DeploymentContext(
                        settings, false, Optional.of(new JsonbResultCodec()), hasHttpModule, none -> 0))
                .problems(bean.getName()).stream().map(Problem::toString).toList();
    }

    static class Header {
        @Idempotent(type = KeyType.HEADER)
        public String call() {
            return "";
        }
    }

    static class WithKey {
        @Idempotent(type = KeyType.HEADER, key = "constant")
        public String call() {
            return "";
        }
    }

    static class Again {
        @Idempotent(type = KeyType.TOKEN, whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public String call() {
            return "";
        }
    }

    static class Statuses {
        @Idempotent(
                type = KeyType.HEADER,
                replayStatuses = {422, 409, 401, 500})
        public String call() {
            return "";
        }
    }

    static class Arguments {
        @Idempotent(key = "constant", replayStatuses = 422)
        public String call() {
            return "";
        }
    }
}
