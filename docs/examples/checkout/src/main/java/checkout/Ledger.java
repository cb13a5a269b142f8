// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;
import io.idempotent.WhenInProgress;

/**
 * Writes each fact once, however often it is reported. The keys last ten years, because a late refund reports its
 * payment again. A duplicate waits, because a callback often arrives together with the response.
 */
@ApplicationScoped
public class Ledger {
    @PersistenceContext
    @SuppressWarnings("NullAway.Init") // The server sets the field.
    EntityManager entities;

    /** Whatever else must happen once for a paid order, such as releasing it for shipping, belongs in this method. */
    @Transactional
    @Idempotent(
            name = "book-payment",
            key = "#{charge.id}",
            payload = {"#{charge.order}", "#{charge.cents}"},
            whenInProgress = WhenInProgress.WAIT,
            retention = "3650d")
    public void addPayment(Charge charge) {
        entities.persist(new LedgerEntry(LedgerEntry.Kind.PAYMENT, charge, charge.cents()));
    }

    @Transactional
    @Idempotent(
            name = "book-decline",
            key = "#{charge.id}",
            payload = "#{charge.order}",
            whenInProgress = WhenInProgress.WAIT,
            retention = "3650d")
    public void addDecline(Charge charge) {
        entities.persist(new LedgerEntry(LedgerEntry.Kind.DECLINE, charge, 0));
    }

    /** This row leads a customer who reloads the page back to the charge. */
    @Transactional
    @Idempotent(
            name = "book-pending",
            key = "#{charge.id}",
            payload = "#{charge.order}",
            whenInProgress = WhenInProgress.WAIT,
            retention = "3650d")
    public void addPending(Charge charge) {
        entities.persist(new LedgerEntry(LedgerEntry.Kind.PENDING, charge, 0));
    }

    /**
     * Books a refund once. Its key includes the payment. Otherwise a second payment's refund with the same number would
     * get 422, or be dropped if its amount is equal.
     */
    @Transactional
    @Idempotent(
            name = "book-refund",
            key = {"#{refund.charge}", "#{refund.number}"},
            payload = "#{refund.cents}",
            whenInProgress = WhenInProgress.WAIT,
            retention = "3650d")
    public void addRefund(Refund refund) {
        entities.persist(new LedgerEntry(refund));
    }

    public List<LedgerEntry> entries(String order) {
        return entities.createQuery("SELECT e FROM LedgerEntry e WHERE e.orderNo = ?1 ORDER BY e.id", LedgerEntry.class)
                .setParameter(1, order)
                .getResultList();
    }

    public Optional<Charge> payment(String order) {
        return entries(order).stream()
                .filter(entry -> entry.getKind() == LedgerEntry.Kind.PAYMENT)
                .findFirst()
                .map(LedgerEntry::toCharge);
    }

    public Optional<Refund> refund(String order, String number) {
        return entries(order).stream()
                .filter(entry -> number.equals(entry.getRefund()))
                .findFirst()
                .map(LedgerEntry::toRefund);
    }

    /** Returns the id of the round's charge if that was ever pending. The provider knows its current state. */
    public Optional<String> pendingCharge(String order, int round) {
        return entries(order).stream()
                .filter(entry -> entry.getKind() == LedgerEntry.Kind.PENDING && entry.round() == round)
                .findFirst()
                .map(LedgerEntry::getCharge);
    }

    /**
     * Returns 0 if there is none. Counting the declines would be wrong: one from elsewhere, such as a payment link,
     * would end a round that is still in doubt.
     */
    public int lastDeclinedRound(String order) {
        return entries(order).stream()
                .filter(entry -> entry.getKind() == LedgerEntry.Kind.DECLINE)
                .mapToInt(LedgerEntry::round)
                .max()
                .orElse(0);
    }

    /** Prefers the charge's outcome to its pending row, which a slow request may have written later. */
    public Optional<Charge> findCharge(String key) {
        return withKey(key).stream()
                .map(LedgerEntry::toCharge)
                .max(Comparator.comparing(charge -> charge.status() != Status.PENDING));
    }

    public Optional<Refund> findRefund(String key) {
        return withKey(key).stream().findFirst().map(LedgerEntry::toRefund);
    }

    private List<LedgerEntry> withKey(String key) {
        return entities.createQuery("SELECT e FROM LedgerEntry e WHERE e.childKey = ?1", LedgerEntry.class)
                .setParameter(1, key)
                .getResultList();
    }
}
