// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.outbox;

/**
 * Receives the messages of one type from the {@link Outbox}. Provide one CDI bean for each type.
 *
 * <p>The bean is called on several threads at once, with an active request context, and without a transaction or a
 * user. Its method may be {@code @Transactional} and {@code @Idempotent}. Messages can arrive in any order.
 *
 * @param <T> the type of the messages, which is a class or a sealed interface without type arguments
 * @since 3.0.0
 */
@FunctionalInterface
public interface OutboxHandler<T> {
    /**
     * Delivers a message. Return only once the receiver has acknowledged it, because the message is then deleted.
     *
     * @param id the id of the message. A crash or a failure repeats the delivery with the same id, so pass it on as the
     *     receiver's idempotency key
     * @param message a copy of the message that was added
     * @throws Exception to have the delivery retried, after a delay that grows from a second to five minutes
     */
    void deliver(String id, T message) throws Exception;
}
