// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.deployment;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.json.JsonObject;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

import io.idempotent.IdempotencyKey;
import io.idempotent.Idempotent;
import io.idempotent.KeyReusedException;
import io.idempotent.WhenSucceeded;
import io.idempotent.testing.Application;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A replaying method declares a payload, which may be empty, unless its key reads all its values. */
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

        @Idempotent(
                key = "#{draft.slug}",
                payload = {})
        void publish(Post draft) {}

        @Idempotent(key = "#{stored.id}")
        void archive(Post stored) {}

        @Idempotent(key = "#{event}", payload = "#{stored.id}")
        void like(String event, Post stored) {}
    }

    @ApplicationScoped
    static class Right {
        @Idempotent(key = "#{order.id}", payload = "#{order.quantity}")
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

        @Idempotent(key = {"#{order.id}", "#{order.quantity}"})
        void observe(@Observes Order order, Printer injected) {}
    }

    @ApplicationScoped
    static class Printer {}

    record Delivery(Order order, String address) {}

    record Placed(Post post) {}

    sealed interface Command {
        String id();
    }

    record Refund(String id, int amount) implements Command {}

    public static class Bean {
        public static final int VERSION = 1;
        public String id = "";
        String text = "";
        transient int hash;

        public String getKey() {
            return id;
        }
    }

    public static class Wrapper {
        private final String raw = "";

        public String getValue() {
            return raw;
        }
    }

    @Entity
    public static class Seat {
        @Id
        public int row;

        @Id
        public int number;

        public String guest = "";
    }

    @Entity
    public static class Booking {
        public String guest = "";

        @EmbeddedId
        public Order getOrder() {
            return new Order("", 0);
        }
    }

    @Entity
    public static class MappedInXml {
        public long id;
        public String text = "";
    }

    abstract static class Generic<T extends Command> {
        @Idempotent(key = "#{command.id}")
        void inherited(T command) {}
    }

    @ApplicationScoped
    static class PartlyRead extends Generic<Refund> {
        @Idempotent(key = "#{order.id}")
        void component(Order order) {}

        @Idempotent
        void marked(String room, @IdempotencyKey("id") Order order) {}

        @Idempotent(key = "#{delivery.order.id}")
        void nested(Delivery delivery) {}

        @Idempotent(key = "#{bean.id}")
        void field(Bean bean) {}

        @Idempotent(key = "#{bean.key}")
        void computed(Bean bean) {}

        @Idempotent(key = "#{event.id}")
        void map(Map<String, String> event) {}

        @Idempotent(key = "#{event.id}")
        void json(JsonObject event) {}

        @Idempotent(key = "#{orders[0].id}")
        void element(List<Order> orders) {}

        @Idempotent(key = "#{command.id}")
        void variant(Command command) {}

        @Idempotent(key = "#{seat.guest}")
        void entityWithoutItsId(Seat seat) {}

        @Idempotent(key = "#{seat.row}")
        void partOfAnId(Seat seat) {}

        @Idempotent(key = "#{content(delivery.order)}", retention = "5s")
        void content(Delivery delivery) {}
    }

    @ApplicationScoped
    static class WhollyRead {
        @Idempotent(key = {"#{delivery.address}", "#{delivery.order.id}", "#{delivery.order.quantity}"})
        void allComponents(Delivery delivery) {}

        @Idempotent(key = "#{id.value}")
        void onlyField(Wrapper id) {}

        @Idempotent(key = "#{placed.post.id}")
        void nestedEntity(Placed placed) {}

        @Idempotent(key = {"#{seat.row}", "#{seat.number}"})
        void compositeId(Seat seat) {}

        @Idempotent(key = {"#{booking.order.id}", "#{booking.order.quantity}"})
        void embeddedId(Booking booking) {}

        @Idempotent(key = "#{entity.id}")
        void unknownId(MappedInXml entity) {}

        @Idempotent(key = "#{bean.id}", payload = "#{bean.key}")
        void partialPayload(Bean bean) {}
    }

    @Test
    void unreadParameter_failsTheDeployment_withoutAListToPaste() {
        assertThat(Refusal.of(Refusal.MEMORY, Wrong.class))
                .allSatisfy(text -> assertThat(text)
                        .contains("891", "A time or a signature does not belong there", "payload = {}")
                        .doesNotContain("#{"))
                .map(IgnoredParametersTest::unread)
                .containsExactlyInAnyOrder(
                        "redeem: 'account'", "deliver: 'order.quantity', 'handler'", "send: 'room', 'text'");
    }

    @Test
    void unreadProperty_failsTheDeployment() {
        assertThat(Refusal.of(Refusal.MEMORY, PartlyRead.class))
                .map(IgnoredParametersTest::unread)
                .containsExactlyInAnyOrder(
                        "inherited: 'command.amount'",
                        "component: 'order.quantity'",
                        "marked: 'room', 'order.quantity'",
                        "nested: 'delivery.order.quantity', 'delivery.address'",
                        "field: 'bean.text'",
                        "computed: the rest of 'bean'",
                        "map: the rest of 'event'",
                        "json: the rest of 'event'",
                        "element: the rest of 'orders'",
                        "variant: the rest of 'command'",
                        "entityWithoutItsId: 'seat.row', 'seat.number'",
                        "partOfAnId: 'seat.number'",
                        "content: 'delivery.address'");
    }

    private static String unread(String message) {
        return message.replaceFirst(".*891 .*#(\\w+)\\(.*: the key does not read (.*)\\. A call.*", "$1: $2");
    }

    @Test
    void keyThatReadsAllValuesOrAnEntitysId_needsNoPayload() {
        assertThat(Refusal.warnings(Refusal.MEMORY, WhollyRead.class)).noneMatch(text -> text.contains("891"));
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
            desk.ship(new Order("P", 20));

            assertThatThrownBy(() -> desk.redeem("V-1", "bob")).isInstanceOf(KeyReusedException.class);
            assertThatThrownBy(() -> desk.ship(new Order("P", 99))).isInstanceOf(KeyReusedException.class);
            assertThat(desk.issue("B-1", "second call")).isEqualTo("first call");
        }
    }
}
