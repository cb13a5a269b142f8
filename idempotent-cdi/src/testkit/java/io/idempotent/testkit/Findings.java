// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/** Collects what makes a call unsafe, each with its remedy. No finding contains a key or a row's values. */
final class Findings {
    /** The findings by subject, so that each subject is reported once. */
    private final Map<String, String> texts = new LinkedHashMap<>();

    private @Nullable Throwable cause;

    /** The explanation of the tables that could not be read. They are no finding, but the call cannot pass with them. */
    private @Nullable String unreadable;

    void addUnreadable(String explanation) {
        unreadable = explanation;
    }

    void addChangeByFailure(String operation, String table) {
        texts.putIfAbsent(
                "table " + table,
                "Each failed attempt of '" + operation + "' changes the table " + table
                        + ". Let that write join the method's transaction, give its method a key of its own, or start it with"
                        + " AfterCommitTasks." + explainIgnoring(table));
    }

    void addChangeByDuplicate(String table) {
        texts.putIfAbsent(
                "table " + table,
                "A duplicate changes the table " + table
                        + ". Move that write into the idempotent method, and let each delivery have the same key. If it is late"
                        + " work of the first call, add a count for it, which the assertion waits for."
                        + explainIgnoring(table));
    }

    private static String explainIgnoring(String table) {
        return " If the change is intended, as in a table of attempts or of ids, or if a running job or a filter makes"
                + " it, pass Set.of(\"" + table + "\") as the first argument.";
    }

    void addWrongCount(int number, BigDecimal growth) {
        String amount = growth.toPlainString();
        String text = "Count " + number + " grew by " + amount + " instead of 1. ";
        if (growth.compareTo(BigDecimal.ONE) > 0) {
            text += "The effect is repeated. Let it join the method's transaction, send a child key that its receiver"
                    + " deduplicates, or start it with AfterCommitTasks. Each delivery needs the same key, and a"
                    + " reconciler must find the effect.";
        } else {
            text += "The effect is lost. Use AfterCommitTasks for work that needs the method's rows. Do not skip work"
                    + " because of a flag that survives a rollback. A reconciler must repeat the writes that rolled back.";
        }
        text += " The count itself may be wrong instead: ";
        if (growth.signum() == 0) {
            text += "if it reads a cached entity, count with a query or in a new transaction.";
        } else {
            text += "if one call should add " + amount + ", for example to an amount, divide the count by that.";
        }
        texts.putIfAbsent("count " + number, text);
    }

    void addUnfinished(String operation) {
        texts.putIfAbsent(
                "operation " + operation,
                "The retry did not complete '" + operation + "'. Send the same key"
                        + " and payload each time, and let a row or flag that the failed attempt has left roll back with it.");
    }

    /** Reports a delivery that failed although the kit did not fail it. */
    void addIfFailed(String kind, Delivery delivery) {
        delivery.describeFailure().ifPresent(failure -> {
            texts.putIfAbsent(
                    kind,
                    "A " + kind + " failed with " + failure + ". Send the same payload each time, and"
                            + " move writes and checks of the state into the idempotent method's transaction.");
            if (cause == null) {
                cause = delivery.thrown().orElse(null);
            }
        });
    }

    void throwIfAny() {
        if (!texts.isEmpty()) {
            String report = "The call is not safe to retry.\n- " + String.join("\n- ", texts.values());
            throw new AssertionError(unreadable == null ? report : report + "\nBesides, " + unreadable, cause);
        }
        if (unreadable != null) {
            throw new UntestableCallError(unreadable);
        }
    }
}
