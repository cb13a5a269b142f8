// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

/** What a claim does if the transaction's snapshot is older than the commit of the key's previous holder. */
public enum SnapshotRule {
    /** The claim acquires the key, and does not look at the snapshot. */
    IGNORE,
    /** The claim replies with a {@link StaleSnapshotException}. */
    REJECT,
    /** The same also applies if that holder has failed, because a method without a transaction cannot roll back. */
    REJECT_EVEN_AFTER_FAILURE;

    /** The rule of a claim that does not know its operation. */
    public static final SnapshotRule STRICTEST = REJECT_EVEN_AFTER_FAILURE;
}
