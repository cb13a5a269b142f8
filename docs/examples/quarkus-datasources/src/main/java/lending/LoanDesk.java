// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package lending;

import javax.sql.DataSource;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.transaction.Transactional;

import io.idempotent.IdempotencyContext;
import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;

/** Writes the datasource "loans". */
@ApplicationScoped
public class LoanDesk {
    @Inject
    Catalog catalog;

    @Inject
    IdempotencyContext context;

    @Inject
    @Named("loans")
    DataSource loans;

    @Transactional
    @Idempotent(name = "lend", key = "#{loan.id}", payload = "#{loan}")
    @IdempotencyDatasource("loans")
    public void lend(Loan loan) {
        insert(loan);
    }

    @Transactional
    @Idempotent(name = "lend-unless-held", key = "#{loan.id}", payload = "#{loan}")
    @IdempotencyDatasource("loans")
    public void lendUnlessHeld(Loan loan) {
        if (catalog.holds(loan.isbn()) > 0) {
            throw new IllegalStateException("The book is on hold");
        }
        insert(loan);
    }

    @Transactional
    @Idempotent(name = "hold-and-lend", key = "#{loan.id}", payload = "#{loan}")
    @IdempotencyDatasource("loans")
    public void holdAndLend(Loan loan) {
        catalog.hold(context.childKey("books"), loan.isbn());
        insert(loan);
    }

    private void insert(Loan loan) {
        Sql.update(loans, "INSERT INTO loan VALUES (?, ?)", loan.isbn(), loan.reader());
    }
}
