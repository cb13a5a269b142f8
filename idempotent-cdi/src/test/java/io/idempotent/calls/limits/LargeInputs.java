// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.limits;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import jakarta.enterprise.util.TypeLiteral;
import jakarta.json.Json;
import jakarta.json.JsonValue;

import io.idempotent.CallResult;
import io.idempotent.CallResult.Status;
import io.idempotent.Idempotency;
import io.idempotent.IdempotencyException;
import io.idempotent.IdempotencyRecord;
import io.idempotent.IdempotencyRecords;
import io.idempotent.IdempotentOperation;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyReusedException;
import io.idempotent.Refusal;
import io.idempotent.testing.Allocations;
import io.idempotent.testing.Application;
import io.idempotent.testing.JtaServer;
import io.idempotent.testing.TestDatabase;
import org.assertj.core.api.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** The checks that {@link SmallHeapTest} runs. Each has inputs whose copies would not fit its heap. */
public enum LargeInputs {
    RESULTS {
        @Override
        void check(Application application) {
            Idempotency idempotency = application.bean(Idempotency.class);
            assertOmitted(idempotency, new TypeLiteral<byte[]>() {}, new byte[60 * MB]);
            assertOmitted(idempotency, new TypeLiteral<String>() {}, "x".repeat(60 * MB));
            assertOmitted(idempotency, new TypeLiteral<Upload>() {}, new Upload("a", new byte[60 * MB]));
            assertOmitted(idempotency, new TypeLiteral<Upload>() {}, new Upload("x".repeat(60 * MB), new byte[1]));
            assertOmitted(
                    idempotency,
                    new TypeLiteral<Optional<Upload>>() {},
                    Optional.of(new Upload("a", new byte[60 * MB])));
            assertOmitted(idempotency, new TypeLiteral<Optional<String>>() {}, Optional.of("x".repeat(60 * MB)));
            assertOmitted(idempotency, new TypeLiteral<List<byte[]>>() {}, List.of(new byte[60 * MB]));
            assertOmitted(idempotency, new TypeLiteral<Map<String, Object>>() {}, Map.of("file", new byte[60 * MB]));
            assertOmitted(idempotency, new TypeLiteral<Reply>() {}, new Upload("a", new byte[60 * MB]));
            assertOmitted(idempotency, new TypeLiteral<Reply>() {}, new Upload("x".repeat(60 * MB), new byte[1]));
            assertOmitted(idempotency, new TypeLiteral<long[]>() {}, new long[8 * MB]);
            assertOmitted(idempotency, new TypeLiteral<List<Line>>() {}, lines(3 * MB, Map.of()));
            assertOmitted(idempotency, new TypeLiteral<List<String>>() {}, Collections.nCopies(60 * MB, "x"));
            assertOmitted(idempotency, new TypeLiteral<JsonValue>() {}, Json.createValue("x".repeat(60 * MB)));
            assertOmitted(
                    idempotency,
                    new TypeLiteral<JsonValue>() {},
                    Json.createArrayBuilder().add("x".repeat(60 * MB)).build());
        }
    },

    PAYLOADS {
        @Override
        void check(Application application) throws Exception {
            IdempotentOperation<Void> store =
                    application.bean(Idempotency.class).operation("store").build();
            Map<String, Integer> prices =
                    IntStream.range(0, 2000).boxed().collect(Collectors.toMap(sku -> "A-" + sku, sku -> sku));
            assertCompared(store, "bytes", () -> new byte[100 * MB]);
            assertCompared(store, "record", () -> new Upload("x".repeat(40 * MB), new byte[40 * MB]));
            assertCompared(store, "buffer", () -> ByteBuffer.allocate(100 * MB));
            assertCompared(store, "doubles", () -> new double[5 * MB]);
            assertCompared(store, "lines", () -> lines(1_000_000, Map.of()));
            assertCompared(store, "shared", () -> lines(2000, prices));
            assertCompared(
                    store, "shared in a set", () -> lines(2000, prices).stream().collect(Collectors.toSet()));

            assertThatThrownBy(() -> store.key("too large")
                            .payload(lines(20_000, prices))
                            .run(() -> {}))
                    .isInstanceOf(KeyInvalidException.class)
                    .hasMessageContaining("256 MiB");
        }
    },

    NUMBERED_LINES {
        @Override
        void check(Application application) throws Exception {
            IdempotentOperation<Void> store =
                    application.bean(Idempotency.class).operation("store").build();
            record Item(String article, String name, int count, long cents) {}
            assertCompared(
                    store,
                    "map",
                    () -> LongStream.range(0, 300_000)
                            .boxed()
                            .collect(Collectors.toMap(id -> id, id -> new Item("A-" + id, "Item " + id, 1, id))));
        }
    },

    /** The results are just below the default limit, as Base64, or far above it. */
    CONCURRENT_RESULTS {
        @Override
        void check(Application application) throws Exception {
            IdempotentOperation<Upload> invoice = application
                    .bean(Idempotency.class)
                    .operation("invoice", Upload.class)
                    .build();
            Upload pdf = new Upload("invoice.pdf", new byte[6 * MB]);
            Upload tooLarge = new Upload("x".repeat(9 * MB), new byte[1]);

            atOnce(key -> assertThat(invoice.key(key).call(() -> pdf)).isSameAs(pdf));
            atOnce(key -> assertThat(invoice.key(key).call(() -> tooLarge).content().length)
                    .isEqualTo(6 * MB));
            atOnce(key -> assertThat(invoice.key(-1 - key).call(() -> tooLarge)).isSameAs(tooLarge));
        }

        private void atOnce(ThrowingConsumer<Integer> call) throws Exception {
            try (ExecutorService threads = Executors.newFixedThreadPool(CALLERS)) {
                List<Callable<Object>> calls = IntStream.range(0, CALLERS)
                        .mapToObj(key -> Executors.callable(() -> call.accept(key)))
                        .toList();
                for (Future<Object> done : threads.invokeAll(calls)) {
                    done.get();
                }
            }
        }
    },

    BATCHES {
        @Override
        void check(Application application) throws Exception {
            IdempotentOperation<Void> book =
                    application.bean(Idempotency.class).operation("book").build();
            AtomicInteger runs = new AtomicInteger();
            List<Integer> items = IntStream.range(0, 120_000).boxed().toList();

            assertThatThrownBy(() -> book.runBatch(items, book::key, item -> runs.incrementAndGet()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("at most 25000 items");
            // PostgreSQL has a lower limit of its own.
            int atomic = application.database() == TestDatabase.POSTGRESQL ? 1500 : 25_000;
            book.runBatch(items.subList(0, atomic), book::key, item -> runs.incrementAndGet());
            List<CallResult<Integer>> results = book.runEach(items, book::key, item -> runs.incrementAndGet());

            assertThat(runs).hasValue(120_000);
            assertThat(results.stream().collect(Collectors.groupingBy(CallResult::status, Collectors.counting())))
                    .isEqualTo(Map.of(Status.REPLAYED, (long) atomic, Status.RAN, 120_000L - atomic));
        }
    },

    RECORDS {
        @Override
        void check(Application application) throws Exception {
            IdempotentOperation<Void> charge = application
                    .bean(Idempotency.class)
                    .operation("charge")
                    .replayOn(IllegalStateException.class)
                    .build();
            charge.key("first").run(() -> {});
            fillTable(application);
            IdempotencyRecords records = application.bean(IdempotencyRecords.class);

            assertThat(records.failed(200))
                    .extracting(IdempotencyRecord::operation)
                    .containsExactly("other");
            assertThat(Allocations.of(() -> records.failed(200))).isLessThan(10L * MB);
            application.execute("UPDATE idempotency_reservation SET operation = 'other' WHERE id % 20 = 0");
            application.execute("UPDATE idempotency_reservation SET state = 'P' WHERE id % 20 = 1");
            application.execute(
                    "UPDATE idempotency_reservation SET state = 'D', doubt_at = 1, doubt_reason = 'F', ask_at = expires_at"
                            + " WHERE id % 20 = 2");
            assertFullAndSmall("failed", records::failed);
            assertFullAndSmall("running", records::running);
            assertFullAndSmall("in doubt", records::inDoubt);
        }

        private void assertFullAndSmall(String name, IntFunction<List<IdempotencyRecord>> list) {
            assertThat(Allocations.of(() -> assertThat(list.apply(200)).as(name).hasSize(200)))
                    .isLessThan(10L * MB);
        }

        /** Adds a million declined calls whose response is stored. The oldest belongs to an operation that expects none. */
        private void fillTable(Application application) {
            application.execute("""
                    INSERT INTO idempotency_reservation (digest, tenant_id, operation, key_text, state, owner, fingerprint,
                        attempt, reserved_at, lease_until, expires_at, handled_at, result, failure_note)
                    SELECT sha256(int4send(n)), tenant_id, CASE n WHEN 1 THEN 'other' ELSE operation END, key_text, state,
                        owner, fingerprint, attempt, reserved_at, expires_at, expires_at, handled_at + n,
                        decode('010501', 'hex'), 'java.lang.IllegalStateException'
                    FROM idempotency_reservation, generate_series(1, 1000000) AS n WHERE operation = 'charge'""");
        }
    };

    private static final int CALLERS = 8;
    private static final int MB = 1_000_000;
    private static final AtomicInteger OPERATIONS = new AtomicInteger();

    /** A result that plain JSON cannot restore. */
    public sealed interface Reply permits Upload {}

    @SuppressWarnings("ArrayRecordComponent") // Nothing compares two uploads.
    public record Upload(String name, byte[] content) implements Reply {}

    public record Line(int number, Map<String, Integer> prices) {}

    abstract void check(Application application) throws Exception;

    public static void main(String[] arguments) throws Exception {
        try (Application application = Application.start(
                TestDatabase.valueOf(arguments[1]),
                JtaServer.pool(arguments[2], 10),
                Map.of("idempotent.datasource", "default"))) {
            valueOf(arguments[0]).check(application);
        } catch (Exception | AssertionError failure) {
            failure.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    /** The default limit is 8 MiB. Omitting a result may allocate a small multiple of that, in several tries. */
    private static <T> void assertOmitted(Idempotency idempotency, TypeLiteral<T> type, T result) {
        IdempotentOperation<T> export = idempotency
                .operation("export-" + OPERATIONS.incrementAndGet(), type)
                .build();

        AtomicInteger keys = new AtomicInteger();
        long allocated = Allocations.of(
                () -> assertThatCode(() -> export.key(keys.incrementAndGet()).call(() -> result))
                        .doesNotThrowAnyException());

        assertThatExceptionOfType(IdempotencyException.class)
                .as(type.getType().getTypeName())
                .isThrownBy(() -> export.key(1).call(() -> result))
                .matches(rejection -> rejection.refusal() == Refusal.ANSWER_GONE);
        // Each of many small values leaves some garbage, so only the size of the heap bounds such a result.
        if (!(result instanceof long[] || (result instanceof List<?> list && list.size() > 1))) {
            assertThat(allocated).as(type.getType().getTypeName()).isLessThan(100L * MB);
        }
    }

    private static void assertCompared(IdempotentOperation<Void> store, String key, Supplier<Object> payload)
            throws Exception {
        Object value = payload.get();

        assertThat(store.key(key).payload(value).runWithStatus(() -> {})).isEqualTo(Status.RAN);
        assertThat(store.key(key).payload(value).runWithStatus(() -> {})).isEqualTo(Status.REPLAYED);
        assertThatThrownBy(() -> store.key(key).payload("another").run(() -> {}))
                .isInstanceOf(KeyReusedException.class);
    }

    private static List<Line> lines(int count, Map<String, Integer> prices) {
        return IntStream.range(0, count)
                .mapToObj(number -> new Line(number, prices))
                .toList();
    }
}
