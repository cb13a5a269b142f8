// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Shows operators and tests the messages that have not been delivered yet, of all nodes and tenants. Each method works
 * outside the caller's transaction, and throws an {@link IllegalStateException} if the database fails.
 *
 * <p>An injectable bean. Thread-safe.
 *
 * @since 3.0.0
 */
public interface PendingMessages {
    /**
     * Lists the oldest messages, which include those that keep failing.
     *
     * @param limit the most messages to return, at least 1
     * @return the messages, oldest first
     */
    List<Message> oldest(int limit);

    /**
     * Ends the delay of a message, so that it is delivered again at once.
     *
     * @param id the id of the message
     * @return false if there is no such message, or it is being delivered now
     */
    boolean retryNow(String id);

    /**
     * Deletes a message, which is then never delivered.
     *
     * @param id the id of the message
     * @return false if there is no such message, or it is being delivered now
     */
    boolean discard(String id);

    /**
     * Waits until no message is pending. A test calls this after the commit, before it checks the deliveries.
     *
     * @param timeout how long to wait
     * @throws IllegalStateException if messages are still pending after that time, or the thread is interrupted
     */
    void awaitDelivery(Duration timeout);

    /**
     * A pending message, without its content.
     *
     * @param id the id that {@link Outbox#add} returned
     * @param name the {@linkplain MessageName name of its type}
     * @param addedAt when it was added
     * @param failures how many of its deliveries have failed; the log has their exceptions
     * @param dueAt the earliest time of its next delivery
     */
    record Message(String id, String name, Instant addedAt, int failures, Instant dueAt) {}
}
