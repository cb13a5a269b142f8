// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

/** The kinds of idempotent method that the model explores. */
enum Operation {
    /** A transactional method that books once. Each call either reserves its key, or claims it in its transaction. */
    ORDINARY,

    /** The same method with a one-time token as its key. A token expires, and is always reserved. */
    TOKEN,

    /** A method with {@code RUN_AGAIN}. Every call may run, but only one at a time. */
    LOCK,

    /** A method with {@code RECONCILE}. It books in a remote system, so a rollback does not undo its booking. */
    REMOTE
}
