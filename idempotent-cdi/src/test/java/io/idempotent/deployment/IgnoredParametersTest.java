// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.Map;
import java.util.function.Consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.persistence.GeneratedValue;

import io.idempotent.IdempotencyKey;
import io.idempotent.Idempotent;
import io.idempotent.KeyReusedException;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Each parameter of a replaying method is in the key, is compared, or is waived. */
class IgnoredParametersTest {
    record Order(String id, int quantity) {}

    interface Handler {
        String name();

        void handle(Order order);
    }

    static class Post {
        @GeneratedValue
        @Nullable
        Long id;

        String slug = "first";

        public @Nullable Long getId() {
            return id;
        }

        public String getSlug() {
            return slug;
        }
    }

    @ApplicationScoped
    static class Wrong {
        @Idempotent(key = "#{code}")
        void redeem(String code, String account) {}

        @Idempotent(key = "#{order.id}")
        void deliver(Order order, Handler handler) {}

        @Idempotent
        void send(@IdempotencyKey String id, String room, String text) {}
    }

    @ApplicationScoped
    static class Posts {
        @Idempotent(
                key = "#{key}",
                payload = {})
        void save(String key, Post post) {}

        @Idempotent(key = "#{draft.slug}")
        void publish(Post draft) {}

        @Idempotent(key = "#{stored.id}")
        void archive(Post stored) {}

        @Idempotent(key = "#{event}", payload = "#{stored.id}")
        void like(String event, Post stored) {}
    }

    @ApplicationScoped
    static class Right {
        @Idempotent(key = "#{order.id}")
        void ship(Order order) {}

        @Idempotent(key = "#{code}", payload = "#{account}")
        void redeem(String code, String account) {}

        @Idempotent(
                key = "#{booking}",
                payload = {})
        String issue(String booking, String callId) {
            return callId;
        }

        @Idempotent(key = "#{id}")
        void report(String id, Consumer<String> progress) {}

        @Idempotent(key = "#{id}", whenSucceeded = WhenSucceeded.RUN_AGAIN)
        void lock(String id, int amount) {}

        @Idempotent(key = "#{id}", whenSucceeded = WhenSucceeded.REJECT)
        void reject(String id, int amount) {}

        @Idempotent(key = "#{region}", period = "1h")
        void job(String region, int limit) {}

        @Idempotent(key = "#{order.id}")
        void observe(@Observes Order order, Printer injected) {}
    }

    @ApplicationScoped
    static class Printer {}

    @Test
    void unreadParameter_failsTheDeployment_withBothEdits() {
        assertThat(Refusal.of(Refusal.MEMORY, Wrong.class))
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text)
                                .contains("891", "'account'", "payload = \"#{account}\"", "payload = {}"),
                        text -> assertThat(text).contains("891", "'handler'"),
                        text -> assertThat(text).contains("891", "'room' or 'text'", "{\"#{room}\", \"#{text}\"}"));
    }

    @Test
    void entityThatMayBeNew_onlyWarns_alsoIfTheKeyReadsAnotherOfItsProperties() {
        assertThat(Refusal.warnings(Refusal.MEMORY, Posts.class))
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text).contains("893", "'post'"),
                        text -> assertThat(text).contains("893", "'draft'"));
    }

    @Test
    void wildcard_suppressesTheErrors() {
        Map<String, String> settings = Refusal.memoryAnd("idempotent.suppress-checks", "*:891,*:893");

        assertThat(Refusal.warnings(settings, Wrong.class, Posts.class)).isEmpty();
    }

    @Test
    void correctPrograms_deploy_andCompareWhatTheyDeclare() {
        try (Application application = Application.start(Refusal.MEMORY, Right.class, Printer.class)) {
            Right desk = application.bean(Right.class);
            desk.redeem("V-1", "ann");
            desk.issue("B-1", "first call");

            assertThatThrownBy(() -> desk.redeem("V-1", "bob")).isInstanceOf(KeyReusedException.class);
            assertThat(desk.issue("B-1", "second call")).isEqualTo("first call");
        }
    }
}
