// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.call;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.internal.platform.ServerNames;

/**
 * Keeps the transaction of an asynchronous method from rolling back silently. That enlists the library's datasource, which fails if the
 * method uses another one without XA. No API tells beforehand, so the first such failure turns the guard off. Thread-safe.
 */
final class StageGuard {
    private static final String OFF = "349";

    private final Map<String, Boolean> isOn = new ConcurrentHashMap<>();

    void starts(Attempt attempt, Transaction transaction) {
        TransactionGuard.of(attempt.call().configuredStore())
                .filter(guard -> !guard.mayRestart()
                        && isOn.computeIfAbsent(
                                attempt.operationName(),
                                any -> !attempt.warnings().isSuppressed(OFF)))
                .ifPresent(guard -> {
                    try {
                        guard.preventSilentRollback();
                    } catch (MisconfiguredStoreException secondDatasource) {
                        turnOff(attempt);
                        if (!transaction.isActive()) {
                            throw CommitPoint.lost(attempt.operationName());
                        }
                    }
                });
    }

    void finished(Attempt attempt) {
        if (isOn.getOrDefault(attempt.operationName(), false)
                && attempt.state().call() instanceof CallState.Threw threw
                && ServerNames.needsXa(threw.failure())) {
            turnOff(attempt);
        }
    }

    private void turnOff(Attempt attempt) {
        isOn.put(attempt.operationName(), false);
        attempt.warnings()
                .once(
                        OFF,
                        "its transaction seems to use another datasource without XA, so the check for caught SQL errors failed a call."
                                + " That check is off until a restart. Suppress this warning to turn it off from the start");
    }
}
