// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.it.scenarios.CheckedFailure;
import io.idempotent.it.scenarios.End;
import io.idempotent.it.scenarios.Work;

/** The ledger of the documented consumer, whose other classes are copies. A transfer's number begins with how its booking ends. */
@ApplicationScoped
public class Ledger {
    @Inject
    Work work;

    public void add(String number, BigDecimal amount) {
        try {
            work.perform(number, amount.toString(), End.valueOf(number.substring(0, number.indexOf('-'))));
        } catch (CheckedFailure failure) {
            throw new IllegalStateException(failure);
        }
    }
}
