// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.sample.ledger;

/**
 * How far the outbox is.
 *
 * @param waiting the messages of both books that are still in the outbox, up to 1,000
 * @param delivered the book's messages that have been delivered
 */
public record OutboxCount(long waiting, long delivered) {}
