// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** What {@link InboxPart} compares. The library compares a payload wherever its rival does. */
final class InboxRows implements AutoCloseable {
    static final List<String> NAMES =
            List.of("claimed", "result", "reserved", "batch", "duplicate", "reserved-duplicate", "unguarded", "dbos");

    private static final String PAYLOAD = "p".repeat(100);

    private final DurableApplication application;
    private final IdempotentLedger library;
    private final ComparingLedger comparing;
    private final Inbox bare;
    private final CompleteInbox complete;
    private final List<DbosLedger> started = new ArrayList<>();

    /** The library's name is that of a row in the report, and the rival's that of its table. */
    record Pair(Way library, Way rival) {}

    private interface Kind<C> {
        Way of(String name, C call) throws Exception;
    }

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
                InboxRows.<Way.Call>both(
                        "claimed",
                        Way::first,
                        library::claimed,
                        bare::receive,
                        key -> comparing.claimed(key, PAYLOAD),
                        key -> complete.receive(key, PAYLOAD));
            case "result" -> withResult("claimed, with a result", Way::first);
            case "duplicate" -> withResult("duplicate, claimed", Way::duplicate);
            case "reserved" -> reserved("reserved, with a result", Way::first);
            case "reserved-duplicate" -> reserved("duplicate, reserved", Way::duplicate);
            case "batch" ->
                InboxRows.<Way.BatchCall>both(
                        "batch of " + Way.BATCH,
                        Way::batch,
                        library::batch,
                        bare::receiveAll,
                        keys -> comparing.batch(keys, PAYLOAD),
                        keys -> complete.receiveAll(keys, PAYLOAD));
            case "unguarded" -> reservedBeside("no deduplication", key -> bare.withoutDeduplication());
            case "dbos" -> reservedBeside("DBOS Transact", dbos()::book);
            default -> throw new IllegalArgumentException(row);
        };
    }

    private List<Pair> withResult(String name, Kind<Way.Call> kind) throws Exception {
        return both(
                name,
                kind,
                library::claimedWithResult,
                bare::receiveWithResult,
                key -> comparing.claimedWithResult(key, PAYLOAD),
                key -> complete.receiveWithResult(key, PAYLOAD));
    }

    private List<Pair> reserved(String name, Kind<Way.Call> kind) throws Exception {
        return both(
                name,
                kind,
                library::reservedWithResult,
                this::barePlaceholder,
                key -> comparing.reservedWithResult(key, PAYLOAD),
                this::completePlaceholder);
    }

    private Shop.Receipt barePlaceholder(String key) throws SQLException {
        return bare.reserve(key) ? bare.complete(key) : bare.read(key);
    }

    private Shop.Receipt completePlaceholder(String key) throws SQLException {
        return complete.reserve(key, PAYLOAD)
                ? complete.complete(key)
                : complete.read(key, PAYLOAD).orElseThrow();
    }

    private static <C> List<Pair> both(String name, Kind<C> kind, C library, C bare, C comparing, C complete)
            throws Exception {
        return List.of(
                new Pair(kind.of(name, library), kind.of("a bare inbox", bare)),
                new Pair(kind.of(name, comparing), kind.of("a complete inbox", complete)));
    }

    private List<Pair> reservedBeside(String name, Way.Call rival) {
        return List.of(
                new Pair(Way.first("reserved, with a result", library::reservedWithResult), Way.first(name, rival)));
    }

    private DbosLedger dbos() {
        DbosLedger dbos = new DbosLedger(application.pool(), application.bean(Ledger.class));
        started.add(dbos);
        return dbos;
    }

    @Override
    public void close() {
        started.forEach(DbosLedger::close);
    }
}
