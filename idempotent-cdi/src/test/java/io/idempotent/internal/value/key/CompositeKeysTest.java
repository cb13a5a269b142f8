// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.key;

import java.lang.reflect.Proxy;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import jakarta.jms.Message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.idempotent.IdempotencyKey;
import io.idempotent.KeyPart;
import io.idempotent.Refusal;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Records and JMS messages as keys, and types that can never be one. */
class CompositeKeysTest {
    private static final Keys KEYS = new Keys(Desk.class);

    record Account(String number) {}

    record EventId(Account account, long sequence) {}

    record Scoped<T>(String tenant, T id) {}

    record Chain(String id, Chain next) {}

    sealed interface Booking {}

    record Credit(String account, int amount) implements Booking {}

    sealed interface Code {}

    enum Standard implements Code {
        PAID
    }

    /** A provider's class has getters of its own. */
    public interface ProviderMessage extends Message {
        String getType();
    }

    interface Desk {
        void event(EventId id);

        void scoped(Scoped<EventId> id);

        void marked(@IdempotencyKey EventId id);

        void message(Message id);

        void markedMessage(@IdempotencyKey("['type']") Message id);

        void chain(Chain id);

        void booking(Booking id);

        void code(Code id);

        void stream(Stream<String> id);

        void json(ObjectNode id);
    }

    @Test
    void record_isTheKeyOfItsComponents() {
        EventId id = new EventId(new Account("A"), 1);
        assertThat(KEYS.parts("event", "#{id}", id)).isEqualTo(Keys.of("A", 1)).isEqualTo(Keys.of(id));
        assertThat(KEYS.parts("scoped", "#{text(id)}", new Scoped<>("north", id)))
                .isEqualTo(Keys.of("north", "A", "1"));
        assertThat(KEYS.read("marked", List.of(), id).text()).isEqualTo("A|1");
    }

    @Test
    void nullComponent_isMissing_unlessOptional() {
        EventId id = new EventId(null, 1);
        assertThatThrownBy(() -> KEYS.parts("event", "#{id}", id))
                .hasMessageContaining("#{id} (account) is null or blank");
        assertThat(Keys.of(KeyPart.optional(id))).isEqualTo(Keys.of(KeyPart.optional(null), 1));
        assertThatThrownBy(() -> Keys.of(KeyPart.optional(new Scoped<>(null, null))))
                .hasMessageContaining("no other part");
    }

    @Test
    void variant_isRejected_sinceAnotherCanHaveItsValues() {
        assertThatThrownBy(() -> Keys.of(new Credit("A", 50))).hasMessageContaining("name the properties");
    }

    @Test
    void zoneAndLocale_areSingleValues() {
        assertThat(Keys.of(ZoneId.of("UTC"), ZoneId.of("Asia/Tokyo"), "UTC", Locale.GERMAN, Locale.GERMANY, "de"))
                .doesNotHaveDuplicates();
    }

    @Test
    void jmsMessage_isReadByHeadersAndProperties() {
        Object message = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ProviderMessage.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "getJMSMessageID" -> "ID:1";
                    case "getObjectProperty" ->
                        Map.of("type", "paid", "JMSXGroupSeq", 7).get(arguments[0]);
                    default -> "of the provider";
                });
        assertThat(KEYS.read(
                                "message",
                                List.of("#{id.JMSMessageID}", "#{id['type']}", "#{id['JMSXGroupSeq']}"),
                                message)
                        .parts())
                .isEqualTo(Keys.of("ID:1", "paid", 7));
        assertThat(KEYS.read("markedMessage", List.of(), message).parts()).isEqualTo(Keys.of("paid"));
        assertThatThrownBy(() -> KEYS.parts("message", "#{id['order']}", message))
                .hasFieldOrPropertyWithValue("refusal", Refusal.KEY_MISSING);
        assertThat(KEYS.problems("message", "#{id['JMSMessageId']}"))
                .singleElement()
                .asString()
                .contains("use #{id.JMSMessageID}");
        assertThat(KEYS.problems("message", "#{id.order}"))
                .singleElement()
                .asString()
                .contains("#{id['eventId']}");
    }

    @Test
    void typeThatNeverWorks_failsDeployment() {
        for (String method : List.of("message", "chain", "booking", "stream", "json")) {
            assertThat(KEYS.problems(method, "#{id}"))
                    .singleElement()
                    .asString()
                    .contains("no canonical form")
                    .doesNotContain("write \"#{");
        }
        assertThat(KEYS.parts("code", "#{id}", Standard.PAID)).isEqualTo(Keys.of(Standard.PAID));
    }

    @Test
    void advice_dropsNoPart() {
        for (String key : List.of("#{id.unknown}", "#{id.account}-#{other}", "#{id.account + other}", "nightly")) {
            assertThat(KEYS.problems("event", key))
                    .singleElement()
                    .asString()
                    .contains("#{id.account}, #{id.sequence}")
                    .doesNotContain("write \"#{");
        }
        assertThat(KEYS.problems("event", "{account}/{sequence}"))
                .singleElement()
                .asString()
                .contains("the arguments have #{id.account}, #{id.sequence}");
    }
}
