// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;

/** Runs a task after the caller's transaction has committed, or at once if the caller has no transaction. */
@ApplicationScoped
public class AfterCommit {
    public record Task(Runnable work) {}

    @Inject
    Event<Task> tasks;

    public void run(Runnable work) {
        tasks.fire(new Task(work));
    }

    void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) Task task) {
        task.work().run();
    }
}
