// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.util.ArrayList;
import java.util.List;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

import checkout.SimulatedProvider.Intent;
import checkout.SimulatedProvider.RefundRow;
import io.idempotent.IdempotencyRecord;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the ledger with the provider's books, row by row. */
@Dependent
class Audit {
    static final String ONE_CHARGE = "no order is charged twice";
    static final String ONE_REFUND = "no refund is made twice, even if it has failed";
    static final String NO_MISSING_ROW = "the ledger has every row of the provider's books";
    static final String NO_EXTRA_ROW = "the ledger has no row beyond the provider's books";
    static final String TRANSFER_STAYS = "no good payment through a bank is cancelled";
    static final String SETTLED = "only a call that waits for a bank stays in doubt";

    @Inject
    SimulatedProvider provider;

    @Inject
    Ledger ledger;

    private record Row(String charge, String refund, long cents) {}

    void check(String order) {
        List<Row> books = providersRows(order);
        // The shop cannot stop a customer from also paying by a link.
        assertThat(provider.paidCharges(order))
                .filteredOn(intent -> !intent.isFromLink())
                .map(Intent::id)
                .as(ONE_CHARGE)
                .hasSizeLessThan(2);
        assertThat(provider.intents(order))
                .filteredOn(intent -> intent.status().equals("canceled"))
                .map(Intent::card)
                .as(TRANSFER_STAYS)
                .doesNotContain("transfer", "slow");
        // A clerk who was told of a failure has repaid the customer under another number.
        for (Intent charge : provider.paidCharges(order)) {
            assertThat(provider.refunds(charge.id()))
                    .map(RefundRow::number)
                    .as(ONE_REFUND)
                    .doesNotHaveDuplicates();
        }

        List<Row> booked = ledger.entries(order).stream()
                .filter(entry -> entry.getCents() != 0)
                .map(entry -> new Row(entry.getCharge(), entry.getRefund(), entry.getCents()))
                .toList();
        assertThat(books).as(NO_MISSING_ROW).isSubsetOf(booked);
        assertThat(booked).as(NO_EXTRA_ROW).containsExactlyInAnyOrderElementsOf(books);
    }

    void checkInDoubt(List<IdempotencyRecord> calls) {
        List<String> waiting = new ArrayList<>();
        provider.books().intents().stream()
                .filter(Intent::waitsForBank)
                .forEach(intent -> waiting.add(intent.metadata().get("checkout_key")));
        provider.books().refunds().stream()
                .filter(refund -> refund.status().equals("pending"))
                .forEach(refund -> waiting.add(refund.metadata().get("checkout_key")));
        assertThat(calls).flatMap(call -> call.childKeys().values()).as(SETTLED).isSubsetOf(waiting);
    }

    private List<Row> providersRows(String order) {
        List<Row> rows = new ArrayList<>();
        for (Intent charge : provider.paidCharges(order)) {
            rows.add(new Row(charge.id(), null, charge.cents()));
            for (RefundRow refund : provider.refunds(charge.id())) {
                if (refund.status().equals("succeeded")) {
                    rows.add(new Row(charge.id(), refund.number(), -refund.cents()));
                }
            }
        }
        return rows;
    }
}
