// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit.internal;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Digest;

import static io.idempotent.testkit.internal.Calls.DONE;
import static io.idempotent.testkit.internal.Calls.expect;
import static io.idempotent.testkit.internal.Report.require;

/** Checks that records and effects share the fate of their transaction. */
final class TransactionChecks {
    private static final int BATCH_SIZE = 20;

    private final Calls calls;

    TransactionChecks(Calls calls) {
        this.calls = calls;
    }

    String batches() throws Exception {
        List<Digest> keys = Stream.generate(Calls::newKey).limit(BATCH_SIZE).toList();
        List<Digest> done = List.of(keys.get(1), keys.get(BATCH_SIZE / 2));
        calls.inTransaction(() -> runBatch(done, List.of()));
        try {
            calls.inTransaction(() -> {
                runBatch(keys, done);
                throw new CancellationException("The batch rolls back");
            });
        } catch (CancellationException rolledBack) {
            calls.inTransaction(() -> runBatch(keys, done));
        }
        calls.inTransaction(() -> runBatch(keys, keys));
        return "a batch claims only its new keys, and a rollback releases them";
    }

    private List<Acquisition> runBatch(List<Digest> keys, List<Digest> done) {
        List<Acquisition> replies =
                calls.node().claimAll(keys.stream().map(Calls::call).toList(), DONE);
        for (int i = 0; i < replies.size(); i++) {
            if (done.contains(keys.get(i))) {
                expect(Acquisition.Succeeded.class, replies.get(i), "A duplicate in a batch");
            } else {
                expect(Acquisition.Acquired.class, replies.get(i), "A new key of a batch");
            }
        }
        require(replies.size() == keys.size(), "A batch left out some of its keys");
        return replies;
    }

    /** After a caught error, the commit must either keep the earlier work or fail. */
    String aborts() throws Exception {
        int effect = calls.newEffect();
        boolean isDetected = calls.inTransaction(() -> {
            calls.write(effect);
            try {
                calls.number("SELECT missing FROM " + calls.effectsTable() + " WHERE effect = ?", effect);
            } catch (SQLException caught) {
                return isAborted();
            }
            throw new Report.Failure("The database accepted a column that does not exist");
        });
        require(
                isDetected || calls.timesWritten(effect) == 1,
                "A caught SQL error rolled the transaction back, and the library did not notice. Use the database's"
                        + " own driver, or call setRollbackOnly() wherever you catch an SQLException.");
        return isDetected ? "the library detects an aborted transaction" : "a transaction survives a failed statement";
    }

    private boolean isAborted() {
        try {
            calls.node().guard().preventSilentRollback();
            return false;
        } catch (IllegalStateException aborted) {
            return true;
        }
    }
}
