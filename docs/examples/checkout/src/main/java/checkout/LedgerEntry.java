// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.util.Objects;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.SequenceGenerator;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

/** A row that never changes. Its cents are positive for a payment, negative for a refund, and otherwise 0. */
@Entity
@Table(
        name = "ledger",
        indexes = {@Index(columnList = "orderNo"), @Index(columnList = "childKey")})
public class LedgerEntry {
    public enum Kind {
        PENDING,
        PAYMENT,
        DECLINE,
        REFUND
    }

    /** A statement is sorted by id. JPA's default hands out blocks of ids, so a later row could get a smaller one. */
    @Id
    @GeneratedValue(strategy = GenerationType.SEQUENCE, generator = "ledger_id")
    @SequenceGenerator(name = "ledger_id", sequenceName = "ledger_id", allocationSize = 1)
    private long id;

    @Enumerated(EnumType.STRING)
    private Kind kind;

    private String orderNo;
    private String charge;
    private int roundNo;
    private @Nullable String refund;
    private @Nullable String childKey;
    private long requestedCents;
    private long cents;

    @SuppressWarnings("NullAway.Init") // JPA sets the fields.
    protected LedgerEntry() {}

    LedgerEntry(Kind kind, Charge charge, long cents) {
        this.kind = kind;
        this.orderNo = charge.order();
        this.charge = charge.id();
        this.roundNo = charge.round();
        this.childKey = charge.key();
        this.requestedCents = charge.cents();
        this.cents = cents;
    }

    LedgerEntry(Refund refund) {
        this.kind = Kind.REFUND;
        this.orderNo = refund.order();
        this.charge = refund.charge();
        this.refund = refund.number();
        this.childKey = refund.key();
        this.requestedCents = refund.cents();
        this.cents = -refund.cents();
    }

    public String getOrder() {
        return orderNo;
    }

    public Kind getKind() {
        return kind;
    }

    public String getCharge() {
        return charge;
    }

    public @Nullable String getRefund() {
        return refund;
    }

    public long getCents() {
        return cents;
    }

    int round() {
        return roundNo;
    }

    Charge toCharge() {
        Status status = switch (kind) {
            case PENDING -> Status.PENDING;
            case PAYMENT -> Status.PAID;
            case DECLINE -> Status.DECLINED;
            case REFUND -> throw new IllegalStateException("This row is a refund");
        };
        return new Charge(charge, childKey, orderNo, roundNo, requestedCents, status, null);
    }

    Refund toRefund() {
        return new Refund(charge, Objects.requireNonNull(refund), childKey, orderNo, requestedCents, Status.PAID);
    }
}
