// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.tx;

import java.util.Objects;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import org.jspecify.annotations.Nullable;

/** Logs the failures of after-commit tasks. This class also loads on a server without Jakarta Transactions. */
final class TaskFailures {
    private TaskFailures() {}

    /** Runs the task, and logs whatever it throws. */
    static void runLogged(Runnable task) {
        Objects.requireNonNull(task, "task");
        try {
            task.run();
        } catch (Throwable failure) {
            log("a task failed, and is not repeated. The caller and later tasks are not affected.", failure);
        }
    }

    static void log(String text, @Nullable Throwable cause) {
        Warnings.log(new Problem(Message.AFTER_COMMIT_TASK_FAILED, "AfterCommitTasks", text), cause);
    }
}
