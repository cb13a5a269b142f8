// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

/** Runs the contract on the database of {@code @IdempotentTest}. */
class OutboxOnH2Test extends OutboxContract {}
