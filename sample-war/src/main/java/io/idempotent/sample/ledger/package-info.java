// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The ledger and the receiver of the outbox's messages, on plain JDBC. */
@NullMarked
package io.idempotent.sample.ledger;

import org.jspecify.annotations.NullMarked;
