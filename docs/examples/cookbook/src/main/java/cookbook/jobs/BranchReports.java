// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.jobs;

import jakarta.ejb.Timer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

import cookbook.Ledger;
import io.idempotent.Idempotent;

@ApplicationScoped
public class BranchReports {
    @Inject
    Ledger ledger;

    @Transactional(TxType.REQUIRES_NEW)
    @Idempotent(name = "branch-report", key = "#{branch}", period = "schedule")
    public void write(String branch, Timer timer) {
        ledger.add("report for " + branch);
    }
}
