// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Implements the three states of a key: in progress, then succeeded, or released after a failure. This is plain Java,
 * and it knows no feature.
 *
 * <p>A driver such as {@code SyncDriver} asks the {@code Gate}, which passes the call through an {@code Admission}, a
 * {@code KeySource} and a {@code Conclusion}. A call that gets its key has an {@code Attempt}, which
 * {@code AttemptListener}s follow and whose {@code Lease} is extended by {@code Renewals}. {@code CommitPoint} passes
 * the result to a {@code ResultWriter}, as the last statement of the method's transaction. Features wrap these five
 * interfaces.
 *
 * <p>An {@code AttemptState} is an immutable record of all that is known of one attempt. {@code CompletionPolicy} maps
 * it to a decision, without I/O, and {@code OutcomeRecorder} carries that out. {@code GuardedTransaction} and
 * {@code CommitCheck} detect rollbacks that the transaction manager does not report. {@code AwaitedResponse} adds an
 * HTTP response to the record after the commit.
 */
@NullMarked
package io.idempotent.internal.protocol;

import org.jspecify.annotations.NullMarked;
