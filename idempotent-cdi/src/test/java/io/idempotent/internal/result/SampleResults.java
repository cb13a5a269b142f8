// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.result;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbNumberFormat;
import jakarta.json.bind.annotation.JsonbTransient;

/** Classes of results as applications write them. */
@SuppressWarnings({"unused", "FieldCanBeFinal"}) // Read by reflection alone.
final class SampleResults {
    private SampleResults() {}

    /** As in textbooks. */
    public static class GettersOnly {
        private String number;
        private BigDecimal total;

        protected GettersOnly() {}

        GettersOnly(String number, BigDecimal total) {
            this.number = number;
            this.total = total;
        }

        public String getNumber() {
            return number;
        }

        public BigDecimal getTotal() {
            return total;
        }
    }

    /** As Lombok makes them with fluent accessors. */
    public static class Fluent {
        private String number;
        private List<String> lines = new ArrayList<>();

        public String number() {
            return number;
        }

        public Fluent number(String value) {
            number = value;
            return this;
        }

        public List<String> lines() {
            return lines;
        }
    }

    public static class HalfOfTheSetters {
        private String number;
        private Instant bookedAt;

        public String getNumber() {
            return number;
        }

        public void setNumber(String value) {
            number = value;
        }

        public Instant getBookedAt() {
            return bookedAt;
        }

        HalfOfTheSetters at(Instant when) {
            bookedAt = when;
            return this;
        }
    }

    /** Computes more than it has, some of it anew each time. */
    public static class Computing extends GettersOnly {
        private static final AtomicInteger CALLS = new AtomicInteger();

        protected Computing() {}

        Computing(String number) {
            super(number, BigDecimal.TEN);
        }

        public int getCalls() {
            return CALLS.incrementAndGet();
        }

        public String getLabel() {
            return getNumber() + getTotal();
        }

        public String getArticle() {
            throw new IllegalStateException("has no lines");
        }
    }

    /** Getters as Lombok and people spell them. */
    public static class Spelled {
        private String xId = "";
        private String url = "";

        Spelled with(String value) {
            xId = value;
            url = value;
            return this;
        }

        public String getXId() {
            return xId;
        }

        public String getURL() {
            return url;
        }
    }

    public record Cart(List<String> lines) {
        public String getFirst() {
            return lines.get(0);
        }
    }

    /** Never tells null. */
    public static class Polite {
        private List<String> lines;

        public List<String> getLines() {
            return lines == null ? List.of() : lines;
        }

        public void setLines(List<String> value) {
            lines = value;
        }
    }

    public static class Refund extends HalfOfTheSetters {
        public BigDecimal refunded = BigDecimal.ONE;
    }

    public static class Pocket {
        public HalfOfTheSetters content = new Refund();
    }

    public static class Silent {
        private String number = "";

        static Silent of(String number) {
            Silent silent = new Silent();
            silent.number = number;
            return silent;
        }

        public boolean is(String other) {
            return number.equals(other);
        }
    }

    /** As Lombok's Value and Kotlin's data classes are to Java. */
    public static final class AllArguments {
        private final String number;

        public AllArguments(String number) {
            this.number = number;
        }

        public String getNumber() {
            return number;
        }
    }

    public static final class FinalField {
        private final String number;

        public FinalField() {
            this("");
        }

        FinalField(String number) {
            this.number = number;
        }

        public String getNumber() {
            return number;
        }
    }

    public static class Masking {
        private String iban;

        public String getIban() {
            return iban == null ? null : "***" + iban.substring(iban.length() - 2);
        }

        public void setIban(String value) {
            iban = value;
        }
    }

    public static class Order {
        public String number = "1";
        public List<Line> lines = new ArrayList<>();
    }

    public static class Line {
        public Order order;
    }

    public static class Parent {
        public List<Child> children = new ArrayList<>();
    }

    public static class Child {
        @JsonbTransient
        public Parent parent;
    }

    /** Stands for Jackson's: what counts is its name. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface JsonIgnore {}

    @Retention(RetentionPolicy.RUNTIME)
    @interface JsonIgnoreProperties {
        String[] value();

        boolean allowGetters() default false;
    }

    public static class Account {
        public String owner = "A";
        private String pin;

        Account pin(String value) {
            pin = value;
            return this;
        }

        @JsonIgnore
        public String getPin() {
            return pin;
        }

        public void setPin(String value) {
            pin = value;
        }
    }

    @JsonIgnoreProperties("pin")
    public static class NamedAccount {
        public String pin;
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface XmlTransient {}

    @Retention(RetentionPolicy.RUNTIME)
    @interface JsonProperty {}

    /** What Panache makes of an entity with a public field. */
    public static class PanacheAccount {
        @XmlTransient
        protected String owner = "A";

        @JsonProperty
        public String getOwner() {
            return owner;
        }

        public void setOwner(String value) {
            owner = value;
        }
    }

    public static class XmlAccount {
        @XmlTransient
        protected String pin;

        public String getPin() {
            return pin;
        }

        @JsonProperty
        public void setPin(String value) {
            pin = value;
        }
    }

    @JsonIgnoreProperties(value = "owner", allowGetters = true)
    public record ReadOnlyComponent(String owner) {}

    /** Says it once for all that implement it. */
    public interface Protected {
        @JsonIgnore
        String getPin();
    }

    public static class ProtectedAccount implements Protected {
        private String pin;

        @Override
        public String getPin() {
            return pin;
        }

        public void setPin(String value) {
            pin = value;
        }
    }

    @JsonIgnore
    @Retention(RetentionPolicy.RUNTIME)
    @interface Confidential {}

    public record ConfidentialComponent(
            String owner, @Confidential String pin) {}

    @Retention(RetentionPolicy.RUNTIME)
    @interface JsonIgnoreType {}

    @JsonIgnoreType
    public record Pin(String value) {}

    public record ComponentOfAHiddenType(String owner, Pin pin) {}

    public static class ForgetfulAccount {
        public transient String pin = null;
    }

    public record HiddenComponent(
            String owner, @JsonbTransient String pin) {}

    public record IgnoredComponent(String owner, @JsonIgnore String pin) {}

    public record Rounded(@JsonbNumberFormat("0.00") BigDecimal amount) {}

    public record OnlyADay(@JsonbDateFormat("yyyy-MM-dd") LocalDate day, String text) {}

    public record Discounted(BigDecimal price) {
        public Discounted {
            price = price.multiply(new BigDecimal("0.9"));
        }
    }

    public record Point(int x, int y) {}

    public record Shipment(Set<String> labels, Map<String, Point> stops, List<Point[]> boxes, Optional<Point> at) {}

    public static class Basket extends ArrayList<String> {
        private static final long serialVersionUID = 1L;
        public String customer;
    }

    public static class Failure extends Exception {
        private static final long serialVersionUID = 1L;
    }

    /** Equal by its number, as entities are, whatever else is in it. */
    public static class Entity {
        public long number = 1;
        String secret = "";

        @Override
        public boolean equals(Object other) {
            return other instanceof Entity entity && entity.number == number;
        }

        @Override
        public int hashCode() {
            return Objects.hash(number);
        }
    }

    /** As many entities are: the parts are in a set, and have no {@code equals}. */
    public static class Parcel {
        public Set<Part> parts = new HashSet<>();

        Parcel with(String... articles) {
            for (String article : articles) {
                parts.add(new Part(article));
            }
            return this;
        }
    }

    public static class Part {
        private String article;

        protected Part() {}

        Part(String article) {
            this.article = article;
        }

        public String getArticle() {
            return article;
        }
    }

    public static class FragilePart extends Part {}

    /** Hides what it has inherited. */
    @JsonIgnoreProperties("article")
    public static class SecretPart extends Part {
        protected SecretPart() {}

        SecretPart(String article) {
            super(article);
        }
    }
}
