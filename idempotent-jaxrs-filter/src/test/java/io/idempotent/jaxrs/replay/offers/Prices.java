// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

import io.idempotent.jaxrs.RepeatableProvider;
import org.jspecify.annotations.Nullable;

/** The outcomes of an offer. Everybody may see its price, but only the staff may see its cost. */
public final class Prices {
    private Prices() {}

    @RepeatableProvider
    public record Quote(@Nullable Integer cost, int price) {
        Quote withoutCost() {
            return new Quote(null, price);
        }
    }

    /** It is not declared, and a deserialized copy can have its names in another order. */
    public record Articles(Set<String> names) {
        /** A retry cannot deserialize a record with this name, as if the class had changed in between. */
        static final String OUTDATED = "outdated";

        public Articles {
            if (names.contains(OUTDATED) && !Offer.current().hasJustRun()) {
                throw new IllegalStateException("The class has changed");
            }
        }
    }

    /** Its accessor depends on the caller. */
    public record Costing(@Nullable Integer cost, int price) {
        @Override
        public @Nullable Integer cost() {
            return Staff.isCalling() ? cost : null;
        }
    }

    /** It consists of records only if it has no estimates. Its stamp is always new, as the time left would be. */
    public record Tender(List<Estimate> estimates) {
        public String getStamp() {
            return UUID.randomUUID().toString();
        }
    }

    /** Its getter depends on the caller. */
    public static class Estimate {
        public int price = 100;
        private @Nullable Integer cost;

        static Estimate costing(int cost) {
            Estimate estimate = new Estimate();
            estimate.cost = cost;
            return estimate;
        }

        public @Nullable Integer getCost() {
            return Staff.isCalling() ? cost : null;
        }

        public void setCost(Integer cost) {
            this.cost = cost;
        }
    }

    /** Its getter depends on the caller. */
    @RepeatableProvider
    public static class DeclaredEstimate {
        public int price = 100;

        public @Nullable Integer getCost() {
            return Offer.current().isForCustomer() ? null : 60;
        }
    }

    /** Its getter hides the cost only if the method has run. */
    public static class OpaqueEstimate {
        public int price = 100;

        public @Nullable Integer getCost() {
            return Offer.current().hasJustRun() ? null : 60;
        }
    }

    /** A deserialized copy has another id. */
    public static class Ticket {
        private final String id = UUID.randomUUID().toString();

        public String getId() {
            return id;
        }
    }

    /** Its getter depends on the caller, and a deserialized copy has another id. */
    @RepeatableProvider
    public static class NumberedEstimate extends DeclaredEstimate {
        public final String id = UUID.randomUUID().toString();
    }

    /** It is different each time that it is serialized, as a timestamp would be. */
    public static class Stamped {
        public String getStamp() {
            return UUID.randomUUID().toString();
        }
    }

    /** A deserialized copy lacks the id, which has no setter. */
    public static class ReadOnly {
        private int id;

        static ReadOnly saved() {
            ReadOnly saved = new ReadOnly();
            saved.id = 7;
            return saved;
        }

        public int getId() {
            return id;
        }
    }

    /** Its number grows each time that it is serialized and deserialized. */
    public static class Page {
        private int index;

        public int getNumber() {
            return index + 1;
        }

        public void setNumber(int number) {
            index = number;
        }
    }

    /** It can be serialized only once. */
    public static class Cursor {
        private final Iterator<String> rows = List.of("first").iterator();

        public String getRow() {
            return rows.hasNext() ? rows.next() : "";
        }
    }

    /** It cannot be deserialized, because no constructor takes its fields. */
    public static class WriteOnly {
        public final Object value;

        WriteOnly(Supplier<Object> source) {
            this.value = source.get();
        }
    }

    /** It is declared, and a deserialized copy has another id. */
    @RepeatableProvider
    public static class DeclaredTicket {
        private final String id = UUID.randomUUID().toString();

        public String getId() {
            return id;
        }
    }

    /** It is declared, and is different each time that it is serialized. */
    @RepeatableProvider
    public static class DeclaredStamp {
        public String getStamp() {
            return UUID.randomUUID().toString();
        }
    }

    /** It is declared, and its getter depends on the caller. */
    @RepeatableProvider
    public static class Bid {
        public int price = 100;
        private @Nullable Integer cost;

        static Bid costing(int cost) {
            Bid bid = new Bid();
            bid.cost = cost;
            return bid;
        }

        public @Nullable Integer getCost() {
            return Staff.isCalling() ? cost : null;
        }

        public void setCost(Integer cost) {
            this.cost = cost;
        }
    }

    /** A retry cannot deserialize it, as if its class had changed in between. */
    @RepeatableProvider
    public static class Outdated {
        public int cost = 60;

        public Outdated() {
            if (!Offer.current().hasJustRun()) {
                throw new IllegalStateException("The class has changed");
            }
        }
    }

    public static class Declined extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public Declined(String message) {
            super(message);
        }
    }
}
