// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.util.ArrayList;
import java.util.List;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the ledger with the provider's books, row by row. */
@Dependent
class Audit {
    static final String ONE_CHARGE = "no order is charged twice";
    static final String NO_MISSING_ROW = "the ledger has every row of the provider's books";
    static final String NO_EXTRA_ROW = "the ledger has no row beyond the provider's books";

    @Inject
    SimulatedProvider provider;

    @Inject
    Ledger ledger;

    private record Row(String charge, String refund, long cents) {}

    void check(String order) {
        List<Row> books = providersRows(order);
        assertThat(provider.paidCharges(order)).as(ONE_CHARGE).hasSizeLessThan(2);
        assertThat(books).as("no refund is paid twice").doesNotHaveDuplicates();

        List<Row> booked = ledger.entries(order).stream()
                .filter(entry -> entry.getCents() != 0)
                .map(entry -> new Row(entry.getCharge(), entry.getRefund(), entry.getCents()))
                .toList();
        assertThat(books).as(NO_MISSING_ROW).isSubsetOf(booked);
        assertThat(booked).as(NO_EXTRA_ROW).containsExactlyInAnyOrderElementsOf(books);
    }

    private List<Row> providersRows(String order) {
        List<Row> rows = new ArrayList<>();
        for (Charge charge : provider.paidCharges(order)) {
            rows.add(new Row(charge.id(), null, charge.cents()));
            for (Refund refund : provider.getRefunds(charge.id())) {
                if (refund.status() == Status.PAID) {
                    rows.add(new Row(charge.id(), refund.number(), -refund.cents()));
                }
            }
        }
        return rows;
    }
}
