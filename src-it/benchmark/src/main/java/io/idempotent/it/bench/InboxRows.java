// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** What {@link InboxPart} compares. The library compares a payload wherever its rival does. */
final class InboxRows implements AutoCloseable {
    static final List<String> NAMES = List.of(
            "order",
            "claimed",
            "joined",
            "result",
            "reserved",
            "auto-commit",
            "batch",
            "itemwise",
            "duplicate",
            "xa-joined",
            "xa-batch",
            "reserved-duplicate",
            "grouped",
            "unguarded",
            "dbos");

    /** The rival of a typical transaction, whose table is in the manual. */
    private static final String TYPICAL = "five reads and three writes alone";

    private static final String BATCH = "batch of " + Way.BATCH;
    private static final String BARE = "a bare inbox";
    private static final String COMPLETE = "a complete inbox";
    private static final String PAYLOAD = "p".repeat(100);

    private final DurableApplication application;
    private final IdempotentLedger library;
    private final ComparingLedger comparing;
    private final Inbox bare;
    private final CompleteInbox complete;
    private final Queue<String> finishedKeys = new ConcurrentLinkedQueue<>();
    private final LongAdder duplicates = new LongAdder();
    private final List<DbosLedger> started = new ArrayList<>();

    /** The library's name is that of a row in the report, and the rival's that of its table. */
    record Pair(Way library, Way rival, LongSupplier executions) {
        /** In the row {@code order}, the complete inbox also takes the library's place. */
        boolean isOfLibrary() {
            return !library.name().startsWith(COMPLETE);
        }

        boolean isWithCompleteInbox() {
            return rival.name().equals(COMPLETE);
        }
    }

    private interface Kind {
        Way of(String name, Way.Call call) throws Exception;
    }

    /** Closing the rows also closes the application. */
    InboxRows(DurableApplication application) {
        this.application = application;
        library = application.bean(IdempotentLedger.class);
        comparing = application.bean(ComparingLedger.class);
        bare = application.bean(Inbox.class);
        complete = application.bean(CompleteInbox.class);
    }

    List<Pair> pairs(String row) throws Exception {
        return switch (row) {
            case "claimed" ->
                List.of(
                        pair(
                                Way.first("claimed", key -> comparing.claimed(key, PAYLOAD)),
                                Way.first(COMPLETE, key -> complete.receive(key, PAYLOAD))),
                        pair(Way.first("claimed", library::claimed), Way.first(BARE, bare::receive)));
            case "order" -> orders();
            case "joined" -> joined("in the caller's transaction");
            case "xa-joined" -> joined("in the caller's transaction, on an XA pool");
            case "xa-batch" -> List.of(batch(BATCH + ", on an XA pool"));
            case "result" -> withResult("claimed, with a result", Way::first);
            case "duplicate" -> withResult("duplicate, claimed", Way::duplicate);
            case "reserved" -> reserved("reserved in `REQUIRES_NEW`, with a result", Way::first);
            case "auto-commit" -> reserved("reserved with auto-commit, with a result", Way::first);
            case "reserved-duplicate" -> reserved("duplicate, reserved", Way::duplicate);
            case "batch" ->
                List.of(batch(BATCH), pair(Way.batch(BATCH, library::batch), Way.batch(BARE, bare::receiveAll)));
            case "itemwise" -> List.of(batch(BATCH + ", without deferred completion"));
            case "unguarded" -> reservedBeside("no deduplication", key -> bare.withoutDeduplication());
            case "dbos" -> reservedBeside("DBOS Transact", dbos()::book);
            default -> throw new IllegalArgumentException(row);
        };
    }

    /** Compares both the library and the complete inbox with the transaction alone. */
    private List<Pair> orders() {
        TransactionalCaller caller = application.bean(TransactionalCaller.class);
        Way alone = Way.first(TYPICAL, key -> bare.withoutDeduplication());
        return Stream.of(
                        Way.first("the library, reserved", key -> comparing.reservedWithResult(key, PAYLOAD)),
                        Way.first("a complete inbox, reserved", this::completePlaceholder),
                        Way.first(
                                "the library, in the caller's transaction",
                                key -> caller.run(() -> comparing.joined(key, PAYLOAD))),
                        Way.first(
                                "a complete inbox, in the caller's transaction",
                                key -> caller.run(() -> complete.receive(key, PAYLOAD))))
                .map(way -> pair(way, alone))
                .toList();
    }

    /** Compares this application, which groups its reservations, with the inbox and with one that does not. */
    List<Pair> groupedBeside(InboxRows ungrouped) {
        String rival = "ungrouped calls";
        Way grouped = Way.first("grouped", this::reserve);
        LongSupplier both = () -> executions() + ungrouped.executions();
        return List.of(
                pair(grouped, Way.first(COMPLETE, this::completePlaceholder)),
                new Pair(grouped, Way.first(rival, ungrouped::reserve), both),
                new Pair(
                        Way.first("grouped, with one duplicate in ten", key -> reserveOrRepeat(key, ungrouped)),
                        Way.first(rival, key -> ungrouped.reserveOrRepeat(key, this)),
                        () -> both.getAsLong() + duplicates.sum() + ungrouped.duplicates.sum()));
    }

    private void reserve(String key) throws SQLException {
        comparing.reservedWithResult(key, PAYLOAD);
    }

    /** Repeats keys of the other node, because a key that this node remembers would not enter a group. */
    private void reserveOrRepeat(String key, InboxRows otherNode) throws SQLException {
        String repeated = ThreadLocalRandom.current().nextInt(10) == 0 ? otherNode.finishedKeys.poll() : null;
        if (repeated == null) {
            reserve(key);
            finishedKeys.add(key);
        } else {
            reserve(repeated);
            duplicates.increment();
        }
    }

    private long executions() {
        return application.bean(Ledger.class).runs();
    }

    private List<Pair> joined(String name) {
        TransactionalCaller caller = application.bean(TransactionalCaller.class);
        return List.of(pair(
                Way.first(name, key -> caller.run(() -> comparing.joined(key, PAYLOAD))),
                Way.first(COMPLETE, key -> caller.run(() -> complete.receive(key, PAYLOAD)))));
    }

    private List<Pair> withResult(String name, Kind kind) throws Exception {
        return List.of(pair(
                kind.of(name, key -> comparing.claimedWithResult(key, PAYLOAD)),
                kind.of(COMPLETE, key -> complete.receiveWithResult(key, PAYLOAD))));
    }

    private List<Pair> reserved(String name, Kind kind) throws Exception {
        return List.of(pair(
                kind.of(name, key -> comparing.reservedWithResult(key, PAYLOAD)),
                kind.of(COMPLETE, this::completePlaceholder)));
    }

    private Pair batch(String name) {
        return pair(
                Way.batch(name, keys -> comparing.batch(keys, PAYLOAD)),
                Way.batch(COMPLETE, keys -> complete.receiveAll(keys, PAYLOAD)));
    }

    private Shop.Receipt completePlaceholder(String key) throws SQLException {
        return complete.reserve(key, PAYLOAD)
                ? complete.complete(key)
                : complete.read(key, PAYLOAD).orElseThrow();
    }

    private Pair pair(Way ofLibrary, Way rival) {
        return new Pair(ofLibrary, rival, this::executions);
    }

    private List<Pair> reservedBeside(String name, Way.Call rival) {
        return List.of(pair(Way.first("reserved, with a result", library::reservedWithResult), Way.first(name, rival)));
    }

    private DbosLedger dbos() {
        DbosLedger dbos = new DbosLedger(application.pool(), application.bean(Ledger.class));
        started.add(dbos);
        return dbos;
    }

    @Override
    public void close() {
        started.forEach(DbosLedger::close);
        application.close();
    }
}
