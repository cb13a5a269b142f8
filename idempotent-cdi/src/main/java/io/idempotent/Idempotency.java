// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import jakarta.enterprise.util.TypeLiteral;

/**
 * Makes code idempotent without the annotation. Use this API for calls that no interceptor sees, for example in a
 * message listener, in a scheduler, or on {@code this}. It is an injectable, thread-safe bean.
 *
 * <pre>{@code
 * IdempotentOperation<Receipt> book = idempotency.operation("payments.book", Receipt.class)
 *         .retention(Duration.ofDays(3650))
 *         .build();
 *
 * Receipt receipt = book.key(provider, payment.id())
 *         .payload(payment.orderNo(), payment.amount())
 *         .call(() -> ledger.book(payment));
 * }</pre>
 *
 * <p>The guarantees are those of {@link Idempotent}. Define each operation under a stable name. No annotated method and
 * no operation with other options may have the same name. Defining an operation again with the same options returns the
 * same operation.
 */
public interface Idempotency {

    /**
     * Starts to define an operation without a result.
     *
     * @param name the operation's stable name, 1 to 200 characters, part of the stored key
     * @return a builder
     */
    OperationBuilder<Void> operation(String name);

    /**
     * Starts to define an operation whose result is replayed to duplicates.
     *
     * @param name the operation's stable name, 1 to 200 characters, part of the stored key
     * @param result the type of the result
     * @param <T> the type of the result
     * @return a builder
     */
    <T> OperationBuilder<T> operation(String name, Class<T> result);

    /**
     * Starts to define an operation whose result has a generic type, as in {@code new TypeLiteral<List<Receipt>>() {}}.
     *
     * @param name the operation's stable name, 1 to 200 characters, part of the stored key
     * @param result the type of the result
     * @param <T> the type of the result
     * @return a builder
     */
    <T> OperationBuilder<T> operation(String name, TypeLiteral<T> result);
}
