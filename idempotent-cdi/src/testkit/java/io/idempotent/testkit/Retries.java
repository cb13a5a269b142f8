// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Asserts that your own code neither repeats nor loses work if a sender retries. <b>An assertion tests one input, and
 * is no proof.</b>
 *
 * <pre>{@code
 * Retries.assertSafe(() -> orders.place("SO-7"), () -> ledger.rows("SO-7"), provider::charges);
 * }</pre>
 *
 * <p>A delivery gets a new request context unless its thread has one, so fill request-scoped beans inside the call.
 *
 * @since 1.7.0
 */
public final class Retries {
    private Retries() {}

    /**
     * Fails the call's commit twice, lets it succeed, and sends two duplicates. Neither the second failure nor a
     * duplicate may change any table, and each count must grow by exactly one. This takes about two seconds.
     *
     * <p>If the call reaches several idempotent operations that commit separately, each fails in its turn. A method
     * without a transaction fails when it returns. The commit is delayed, so that work which starts too early loses its
     * race. If a failure leaves the call in doubt, its reconciler decides. Calls on other threads than the call's, and
     * calls in tasks after the commit, are not failed. If one operation commits several times, as in a loop, only its
     * first commit is failed.
     *
     * <p><b>The call is retried even if it hides the failure.</b> So a handler that catches the exception and responds
     * with 200 passes, although its sender would not retry.
     *
     * <p>The tables are those of the library's datasources and of all {@code DataSource} beans. With a database per
     * tenant, they are those of the call's tenant. Only a count can show lost work, or an effect elsewhere. A count
     * gets five seconds to grow. Nothing else is made to fail: neither a provider, nor the caller's code after the
     * commit. Duplicates come in turn; {@link Deliveries#assertOnce} sends them at once.
     *
     * @param call a Java call, or one request to this process. Its key must be new, and the same in each delivery, so
     *     create a key or a token outside the lambda. Assert the status of a response inside it
     * @param counts at least one; each counts an effect that the call must have once
     * @throws AssertionError if the call is not safe, or cannot be tested. For example, an asynchronous method cannot
     *     be tested, and neither can a call to another process
     * @throws Exception what a count threw
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    public static void assertSafe(Executable call, Callable<? extends Number>... counts) throws Exception {
        assertSafe(Set.of(), call, counts);
    }

    /**
     * Works like {@link #assertSafe(Executable, Callable...)}, for a call that changes some tables in each attempt on
     * purpose.
     *
     * @param ignoredTables the tables that are not read, as {@code table}, {@code schema.table} or {@code schema.*} in
     *     any letter case. {@code datasource:name} stands for all tables of a further {@code DataSource} bean
     * @param call the call
     * @param counts at least one; each counts an effect that the call must have once
     * @throws Exception what a count threw
     */
    @SafeVarargs
    @SuppressWarnings("varargs") // The array is only read.
    public static void assertSafe(Set<String> ignoredTables, Executable call, Callable<? extends Number>... counts)
            throws Exception {
        if (counts.length == 0) {
            throw new UntestableCallError(
                    "it has no count, so lost work would pass. Count at least one effect, such as the order's rows.");
        }
        new RetryTrial(call, ignoredTables).run(List.of(counts));
    }

    /**
     * Delivers a few events in every order, and runs the check when all have succeeded. An event that throws is
     * redelivered after the others, as a sender would do. Each order runs twice: with a duplicate directly after each
     * event, and with late duplicates, each of which is followed by the check.
     *
     * <pre>{@code
     * Retries.assertAnyOrder(
     *         Map.of("paid", id -> desk.paid(id, 10), "refunded", id -> desk.refunded(id, 4)),
     *         id -> assertEquals(6, ledger.balance(id)));
     * }</pre>
     *
     * <p>The events may go to another process. <b>An event must throw if its sender would redeliver it,</b> so assert
     * the status of an HTTP response, and wait for the result of an asynchronous method.
     *
     * @param events two to five events by name. Each gets the business id, from which it must also derive its own id
     * @param check asserts the final state of a business id, which is a new string of 16 characters in each run
     * @throws AssertionError if the check fails, or an event never succeeds. The message names the order
     * @throws Exception if the thread is interrupted
     */
    public static void assertAnyOrder(Map<String, ThrowingConsumer<String>> events, ThrowingConsumer<String> check)
            throws Exception {
        assertAnyOrder(
                () -> HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()), events, check);
    }

    /**
     * Works like {@link #assertAnyOrder(Map, ThrowingConsumer)}, for events that need an existing row or another type
     * of id.
     *
     * @param newId prepares a run, for example by placing an order, and returns a new business id
     * @param events two to five events by name
     * @param check asserts the final state of a business id
     * @param <T> the type of the business id
     * @throws Exception what {@code newId} threw
     */
    public static <T> void assertAnyOrder(
            Callable<T> newId, Map<String, ThrowingConsumer<T>> events, ThrowingConsumer<T> check) throws Exception {
        new EventOrders<>(newId, events, check).runAll();
    }
}
