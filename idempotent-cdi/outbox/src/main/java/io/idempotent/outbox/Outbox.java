// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

/**
 * Stores a message in the caller's transaction. After the commit, some node passes it to the {@link OutboxHandler} of
 * its type. A rollback adds nothing. Nor does a replay, because it skips the idempotent method.
 *
 * <pre>{@code
 * entities.persist(order);
 * outbox.add(new OrderPlaced(order.number()));
 * }</pre>
 *
 * <p>An injectable bean. Thread-safe.
 *
 * @since 3.0.0
 */
@FunctionalInterface
public interface Outbox {
    /**
     * Adds a message. It is serialized now, as the result of an idempotent method would be, and may have up to 1 MiB.
     *
     * @param message the message, usually a record
     * @return the id that each delivery of this message will have
     * @throws IllegalArgumentException if the message has no handler, is too large, or would not be read back as it is
     * @throws IllegalStateException if the caller has no active transaction, or the message cannot be stored
     * @throws io.idempotent.StoreUnavailableException if the database has not passed the library's startup checks
     */
    String add(Object message);
}
