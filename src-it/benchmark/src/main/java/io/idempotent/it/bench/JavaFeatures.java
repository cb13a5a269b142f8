// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import jakarta.enterprise.util.TypeLiteral;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;

import io.idempotent.DocumentNumbers;
import io.idempotent.Idempotency;
import io.idempotent.IdempotentOperation;
import io.idempotent.it.bench.SampleValues.OrderBean;
import io.idempotent.it.bench.war.OrderApplication.Order;

/** Lists the Java calls whose cost is measured, each with its hand-written equivalent. */
final class JavaFeatures {
    private static final byte[] NOTHING = new byte[0];

    /** A feature at a multiple of its usual size. */
    record Pair(String feature, int factor, Way library, Way rival) {}

    record PricedLine(String article, Map<String, BigDecimal> prices) {}

    private final Jsonb json = JsonbBuilder.create();
    private final SampleValues samples = new SampleValues();
    private final DurableApplication application;
    private final Idempotency idempotency;
    private final HandWrittenFeatures byHand;
    private final Ledger ledger;
    private final List<Pair> pairs = new ArrayList<>();
    private int factor;

    JavaFeatures(DurableApplication application) {
        this.application = application;
        this.idempotency = application.bean(Idempotency.class);
        this.byHand = application.bean(HandWrittenFeatures.class);
        this.ledger = application.bean(Ledger.class);
    }

    List<Pair> at(List<Integer> factors) throws Exception {
        for (int each : factors) {
            factor = each;
            addCalls();
            addValues();
            addBatches();
            addLock();
            addJobs();
            addNumber();
        }
        return pairs;
    }

    private void add(String feature, Way library, Way rival) {
        pairs.add(new Pair(feature, factor, library, rival));
    }

    private String newName() {
        return "feature-" + pairs.size();
    }

    private Way inbox(Supplier<byte[]> payload, Supplier<byte[]> result) {
        return Way.first("inbox", key -> {
            if (byHand.reserve(key, payload.get())) {
                byHand.complete(key, result);
            }
        });
    }

    private <T> Way call(TypeLiteral<T> type, Object payload, T result) {
        IdempotentOperation<T> operation =
                idempotency.operation(newName(), type).build();
        return Way.first(
                "call",
                key -> operation.key(key).payload(payload).call(() -> {
                    ledger.book();
                    return result;
                }));
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private Supplier<byte[]> asJson(Object value) {
        return () -> utf8(json.toJson(value));
    }

    private void addCalls() throws Exception {
        ComparingLedger annotated = application.bean(ComparingLedger.class);
        String payload = "x".repeat(100 * factor);
        Shop.Receipt receipt = ledger.book();
        Way inbox = inbox(() -> utf8(payload), asJson(receipt));
        add(
                "annotation, payload of 100 bytes",
                Way.first("method", key -> annotated.reservedWithResult(key, payload)),
                inbox);
        add("plain API, payload of 100 bytes", call(new TypeLiteral<Shop.Receipt>() {}, payload, receipt), inbox);
    }

    /** A record's string has all of its values, and is cheaper than JSON. So the inbox hashes that where it can. */
    private void addValues() {
        TypeLiteral<String> text = new TypeLiteral<>() {};
        byte[] bytes = samples.bytes(50_000 * factor);
        add(
                "result of 50 KB of bytes",
                call(new TypeLiteral<byte[]>() {}, "", bytes),
                inbox(() -> NOTHING, () -> bytes));
        add("payload of 50 KB of bytes", call(text, bytes, ""), inbox(() -> bytes, () -> NOTHING));

        double[] doubles = samples.doubles(1000 * factor);
        add(
                "payload of 1,000 doubles",
                call(text, doubles, ""),
                inbox(() -> utf8(Arrays.toString(doubles)), () -> NOTHING));

        Order order = samples.order(50 * factor);
        add(
                "50 records, in and out",
                call(new TypeLiteral<Order>() {}, order, order),
                inbox(() -> utf8(order.toString()), asJson(order)));

        OrderBean bean = samples.orderBean(50 * factor);
        add(
                "50 JavaBeans, in and out",
                call(new TypeLiteral<OrderBean>() {}, bean, bean),
                inbox(asJson(bean), asJson(bean)));

        Map<String, BigDecimal> prices = samples.prices(50 * factor);
        add(
                "map of 50 prices, in and out",
                call(new TypeLiteral<Map<String, BigDecimal>>() {}, prices, prices),
                inbox(asJson(prices), asJson(prices)));

        List<Map<String, Object>> rows = samples.rows(50 * factor);
        add(
                "50 maps of `Object`, in and out",
                call(new TypeLiteral<List<Map<String, Object>>>() {}, rows, rows),
                inbox(asJson(rows), asJson(rows)));

        Map<String, BigDecimal> priceList = samples.prices(50);
        List<PricedLine> lines = order.lines().stream()
                .map(line -> new PricedLine(line.article(), priceList))
                .toList();
        add(
                "payload of 50 lines that share a map of 50",
                call(text, lines, ""),
                inbox(() -> utf8(lines.toString()), () -> NOTHING));
    }

    private void addBatches() {
        int size = Way.BATCH * factor;
        Inbox inbox = application.bean(Inbox.class);
        Way good = batch(size, size, size);
        add("batch of 50", good, new Way("inbox", size, size, (caller, number) -> inbox.receiveAll(Way.newKeys(size))));
        // The items before the bad one run twice.
        add("batch of 50 with a bad item, to one without", batch(size, size / 2, size / 2 + size - 1), good);
    }

    private Way batch(int size, int badIndex, int runs) {
        IdempotentOperation<Void> operation = idempotency.operation(newName()).build();
        return new Way("batch", size, runs, (caller, number) -> {
            List<String> keys = Way.newKeys(size);
            String bad = badIndex < size ? keys.get(badIndex) : "";
            operation.runEach(keys, operation::key, key -> {
                if (key.equals(bad)) {
                    throw new IllegalArgumentException("The item is bad");
                }
                ledger.book();
            });
        });
    }

    /** A lock, a job and a number have no input but their name. */
    private String longName(String prefix) {
        return prefix + "n".repeat(10 * factor - prefix.length());
    }

    private void addLock() throws Exception {
        DatabaseLock lock = application.bean(DatabaseLock.class);
        String name = longName("lock");
        byHand.addResource(name);
        add(
                "free lock, name of 10 characters",
                Way.first("lock", any -> lock.run(name, ledger::book)),
                Way.first("FOR UPDATE", any -> byHand.underLock(name)));
    }

    private void addJobs() throws Exception {
        IdempotentOperation<Void> job =
                idempotency.operation(newName()).period(Duration.ofHours(1)).build();
        String name = longName("job");
        Way.Call library = key -> job.key(key + name).run(ledger::book);
        Way.Call rival = key -> {
            if (byHand.beginJob(key + name)) {
                byHand.runJob(key + name);
            }
        };
        add("job that is due", Way.first("job", library), Way.first("table", rival));
        add("job that is skipped", Way.duplicate("job", library), Way.duplicate("table", rival));
    }

    private void addNumber() {
        DocumentNumbers numbers = application.bean(DocumentNumbers.class);
        String series = longName("note");
        add(
                "document number",
                new Way("numbers", 1, 0, (caller, number) -> numbers.next(series)),
                new Way("counter", 1, 0, (caller, number) -> byHand.nextNumber(series)));
    }
}
