// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.value.result;

import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.money.MonetaryAmount;

import jakarta.json.bind.annotation.JsonbDateFormat;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.idempotent.internal.support.settings.Message;
import org.javamoney.moneta.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Results that applications commonly return are replayed, or deployment says why not. */
class EverydayResultsTest {
    private static final JsonbResultCodec JSON = new JsonbResultCodec();
    private static final AtomicInteger DAY = new AtomicInteger();
    private static final AtomicInteger BUSINESS_CALLS = new AtomicInteger();

    private static List<String> messages(Type type) {
        List<String> all = new ArrayList<>();
        ResultTypes.problem(type, ResultTypes.Use.JSON, Optional.of(JSON), all::add)
                .ifPresent(all::add);
        return all;
    }

    private static <T> T replayedNextDay(T result, Class<T> type) {
        assertThat(messages(type)).isEmpty();
        RoundTripCheck.Written written = new RoundTripCheck(JSON, type).check(result);
        DAY.incrementAndGet();
        return type.cast(JSON.read(written.content(), type));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"b\":[1,2.50,null,true,{}],\"a\":12345678901234567890}", "[]", "null", "\"a\""})
    void jsonTrees_areReplayed(String json) throws Exception {
        Trees trees = new Trees(
                new ObjectMapper().readTree(json), JsonMapper.shared().readTree(json), JsonParser.parseString(json));
        assertThat(replayedNextDay(trees, Trees.class)).isEqualTo(trees).hasToString(trees.toString());
        assertThat(replayedNextDay(trees.gson(), JsonElement.class)).isEqualTo(trees.gson());
    }

    @Test
    void builtTree_keepsTheClassesOfItsNodes() {
        ObjectNode tree = new ObjectMapper()
                .createObjectNode()
                .put("a", 5L)
                .put("b", new BigDecimal("1.10"))
                .put("c", new byte[] {1})
                .put("d", 1.1f);
        assertThat(replayedNextDay(tree, ObjectNode.class)).isEqualTo(tree);
        assertThat(replayedNextDay(tree.path("x"), JsonNode.class).isMissingNode())
                .isTrue();
    }

    @Test
    void treeThatAGetterConverts_isReplayed() {
        Converted converted = new Converted();
        converted.raw = JsonParser.parseString("[1]");
        assertThat(replayedNextDay(converted, Converted.class).getRaw()).isEqualTo("[1]");
    }

    @Test
    void fieldsFromTheClock_areReplayedAsTheyWere() {
        Confirmation confirmation = new Confirmation();
        assertThat(replayedNextDay(confirmation, Confirmation.class).getBookedOn())
                .isEqualTo(confirmation.getBookedOn());
        Ticket ticket = new Ticket();
        ticket.setStatus("open");
        assertThat(replayedNextDay(ticket, Ticket.class).getChanged()).isEqualTo(ticket.getChanged());
    }

    @Test
    void businessMethods_areNotCalled_andAStringThatTheyMayMaskIsWarnedOf() {
        assertThat(replayedNextDay(new Voucher("C"), Voucher.class).code).isEqualTo("C");
        assertThat(replayedNextDay(new Coupon("C"), Coupon.class).code).isEqualTo("C");
        assertThat(new RoundTripCheck(JSON, Card.class).check(new Card("4111")).warnings())
                .containsOnlyKeys(Message.PRIVATE_FIELD_STORED);
        assertThat(BUSINESS_CALLS).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Priced.class,
                Unreadable.class,
                Paged.class,
                Polymorphic.class,
                Formatted.class,
                Stamped.class,
                Pattern.class,
                Money.class
            })
    void unstorableType_getsOneMessage(Class<?> type) {
        assertThat(messages(type)).singleElement().asString().contains("ResultCodec");
    }

    public record Trees(JsonNode two, tools.jackson.databind.JsonNode three, JsonElement gson) {}

    public static class Confirmation {
        private final LocalDate bookedOn = LocalDate.ofEpochDay(DAY.get());
        final transient Object lock = new Object();

        public LocalDate getBookedOn() {
            return bookedOn;
        }
    }

    public static class Ticket {
        private LocalDate changed;
        private String status;

        public LocalDate getChanged() {
            return changed;
        }

        public String getStatus() {
            return status;
        }

        public void setStatus(String status) {
            this.status = status;
            changed = LocalDate.ofEpochDay(DAY.get());
        }
    }

    public static final class Voucher {
        private final String code;

        public Voucher(String code) {
            this.code = code;
        }

        public String redeem() {
            BUSINESS_CALLS.incrementAndGet();
            return code;
        }
    }

    public static final class Coupon {
        private final String code;

        public Coupon(String code) {
            this.code = code;
        }

        public String reveal() {
            return code.trim();
        }
    }

    public static final class Card {
        private final String number;

        public Card(String number) {
            this.number = number;
        }

        public String block() {
            BUSINESS_CALLS.incrementAndGet();
            return "**" + number.substring(2);
        }
    }

    public static class Converted {
        JsonElement raw;

        public String getRaw() {
            return String.valueOf(raw);
        }
    }

    public static class Unreadable {
        JsonElement raw;
    }

    public static class Priced {
        public MonetaryAmount price;
    }

    public interface Page<T> {
        List<T> content();
    }

    public record Paged(Page<String> page) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    public abstract static class Polymorphic {}

    public record Formatted(@JsonbDateFormat("dd.MM.yyyy") LocalDate day, JsonNode details) {}

    public static class Stamped {
        @JsonbDateFormat("dd.MM.yyyy")
        public final LocalDate day = LocalDate.ofEpochDay(DAY.get());
    }
}
