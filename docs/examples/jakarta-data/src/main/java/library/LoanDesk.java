// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package library;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Each request has its own desk, because the generated repository has one session, which is not thread-safe. */
@RequestScoped
public class LoanDesk {
    @Inject
    Loans loans;

    @Transactional
    @Idempotent(name = "lend", key = "#{requestId}", payload = "#{isbn}")
    public void lend(String requestId, String isbn) {
        loans.add(new Loan(isbn));
    }
}
