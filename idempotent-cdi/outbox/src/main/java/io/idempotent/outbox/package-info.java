// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Stores messages in the caller's transaction, and delivers them after its commit, even after a crash. Add a message to
 * the {@link io.idempotent.outbox.Outbox}, and receive it in an {@link io.idempotent.outbox.OutboxHandler}.
 */
@NullMarked
package io.idempotent.outbox;

import org.jspecify.annotations.NullMarked;
