// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.xml.ws.Holder;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;
import io.idempotent.WhenSucceeded;
import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.value.result.JsonbResultCodec;
import io.idempotent.testing.LogBook;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests methods with a key from the arguments. The HTTP module tests those with a key from the request. */
class ReplyParameterCheckTest {
    static class Generic<R> {
        @Idempotent(
                key = "#{id}",
                payload = {})
        public void inherited(String id, R response) {}
    }

    static class Replying extends Generic<StreamObserver<String>> {
        @Idempotent(key = "#{id}")
        public void observer(String id, StreamObserver<String> response) {}

        @Idempotent(
                key = "#{id}",
                payload = {})
        public void subtype(String id, ServerCallStreamObserver<String> response) {}

        @Idempotent(
                key = "#{id}",
                payload = {})
        public String holders(String id, Holder<String> number, Holder<Boolean> accepted) {
            return id;
        }

        @Idempotent(key = "#{id}")
        public void servlet(String id, HttpServletResponse response) {}

        @Idempotent(key = "#{id}", whenSucceeded = WhenSucceeded.RUN_AGAIN, whenInProgress = WhenInProgress.SKIP)
        public void skippingLock(String id, StreamObserver<String> response) {}
    }

    static class Correct {
        @Idempotent(key = "#{id}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        public void lock(String id, StreamObserver<String> response) {}

        @Idempotent(key = "#{id}", whenSucceeded = WhenSucceeded.RUN_AGAIN, whenInProgress = WhenInProgress.WAIT)
        public void waitingLock(String id, HttpServletResponse response) {}

        @Idempotent(key = "#{id}", whenSucceeded = WhenSucceeded.REJECT)
        public void rejecting(String id, Holder<String> number) {}

        @Idempotent(key = "#{id}")
        public String reportingProgress(String id, StreamObserver<Integer> percent) {
            return id;
        }

        @Idempotent(
                key = "#{id}",
                payload = {})
        public void otherTypes(String id, Account.Holder holder, Consumer<String> progress, int[] amounts) {}
    }

    interface Account {
        record Holder(String name) {}
    }

    @Test
    void eachMethodThatRepliesThroughAParameter_getsOneWarning() {
        assertThat(warnings(Replying.class, ""))
                .map(text ->
                        text.replaceFirst("IDEMPOTENT-164 .*?#(\\w+).* written to (.*) cannot be replayed.*", "$1: $2"))
                .containsExactlyInAnyOrder(
                        "inherited: a StreamObserver",
                        "observer: a StreamObserver",
                        "subtype: a StreamObserver",
                        "holders: a Holder",
                        "servlet: an HttpServletResponse",
                        "skippingLock: a StreamObserver");
    }

    @Test
    void warning_canBeSuppressed() {
        assertThat(warnings(Replying.class, Replying.class.getName() + ":164," + Generic.class.getName() + ":164"))
                .isEmpty();
    }

    @Test
    void locksRejectedDuplicatesAndProgressReports_getNoWarning() {
        assertThat(warnings(Correct.class, "")).isEmpty();
    }

    private static List<String> warnings(Class<?> bean, String suppressed) {
        Map<String, String> values = Map.of("idempotent.store", "memory", "idempotent.suppress-checks", suppressed);
        Settings settings = SettingsReader.read(name -> Optional.ofNullable(values.get(name)));
        var context = new DeploymentContext(settings, false, Optional.of(new JsonbResultCodec()), false, none -> 0);
        try (LogBook log = LogBook.open()) {
            assertThat(new BeanClassCheck(context).problems(bean.getName())).isEmpty();
            return log.warnings();
        }
    }
}
