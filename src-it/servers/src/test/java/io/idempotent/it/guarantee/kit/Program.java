// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

/** How an idempotent method writes its invoice, and what the assertion must report. */
public enum Program {
    CORRECT("safe"),
    TASKS_AFTER_THE_COMMIT("safe"),
    TASK_FROM_A_JPA_CALLBACK("safe"),
    EJB_AFTER_THE_COMMIT("safe"),
    OWN_TRANSACTION("(?si).*Each failed attempt of '[\\w-]+' changes the table \\S*invoice.*Count 2 grew by 3.*");

    private final String verdict;

    Program(String verdict) {
        this.verdict = verdict;
    }

    public boolean expects(String found) {
        return found.matches(verdict);
    }
}
