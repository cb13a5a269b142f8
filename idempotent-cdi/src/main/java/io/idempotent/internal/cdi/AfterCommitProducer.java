// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

import io.idempotent.AfterCommitTasks;
import io.idempotent.internal.tx.ServerTransactions;

/** Produces the bean {@link AfterCommitTasks}, which also works in an application that has no store. */
@ApplicationScoped
public class AfterCommitProducer {
    /** Prefers the instance from the library's start, because the thread of the first task may have no JNDI names. */
    @Produces
    @ApplicationScoped
    AfterCommitTasks produceTasks(IdempotencyRuntime runtime) {
        return runtime.library()
                .ifStarted()
                .map(library -> library.boundaries().afterCommitTasks())
                .orElseGet(() -> ServerTransactions.afterCommitTasks(runtime.lookup()));
    }
}
