// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.JobRecords;
import io.idempotent.spi.Renewal;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;
import org.bson.Document;
import org.bson.conversions.Bson;

import static com.mongodb.client.model.Filters.and;
import static com.mongodb.client.model.Filters.eq;
import static store.Expressions.op;
import static store.StoredRecord.RELEASED;
import static store.StoredRecord.RUNNING;
import static store.StoredRecord.SUCCEEDED;
import static store.StoredRecord.id;

/**
 * Stores the records of idempotent calls in MongoDB, and completes them in the transaction of the method.
 *
 * <p>A first call adds two commands to those of your method, and so does each renewal of its lease. A duplicate of a
 * finished call costs one. A record expires after its retention, and a TTL index removes it a day later. A token whose
 * record was removed gets 410.
 */
public final class MongoStore implements IdempotencyStore {
    public static final String RECORDS = "idempotency_records";
    public static final String LEASES = "idempotency_leases";

    private final MongoTransactions transactions;
    private final Documents apart;
    private final Documents inTransaction;
    private final Leases leases;

    private MongoStore(MongoDatabase database, MongoTransactions transactions, Duration timeout) {
        MongoCollection<Document> records = database.getCollection(RECORDS);
        this.transactions = transactions;
        this.apart = Documents.apart(records, StoredRecord.FIELDS, timeout);
        this.inTransaction = Documents.inTransaction(records, StoredRecord.FIELDS, transactions);
        this.leases = new Leases(database.getCollection(LEASES), timeout);
    }

    /**
     * Returns a store, and creates its collections and indexes if they are missing.
     *
     * @param database a database of the client that {@code transactions} uses
     * @param timeout the limit for each command outside a transaction
     */
    public static MongoStore open(MongoDatabase database, MongoTransactions transactions, Duration timeout) {
        Document server = database.runCommand(new Document("hello", 1));
        boolean isRouter = "isdbgrid".equals(server.getString("msg"));
        if (!isRouter && !server.containsKey("setName")) {
            throw new IllegalStateException(
                    "A standalone MongoDB has no transactions. Start mongod with --replSet, and initiate the set.");
        }
        MongoStore store = new MongoStore(database, transactions, timeout);
        store.apart.createPurgeIndex();
        store.leases.createPurgeIndex();
        return store;
    }

    @Override
    public boolean completesInTransaction() {
        return true;
    }

    @Override
    public boolean abortedByConflict(Throwable failure) {
        return MongoTransactions.isWriteConflict(failure);
    }

    @Override
    public Acquisition acquire(Reservation reservation) {
        return acquisition(() -> take(apart, reservation, StoredRecord.reserved(reservation)));
    }

    @Override
    public Acquisition claim(Reservation reservation, Completion presumed) {
        Supplier<Acquisition> claim =
                () -> take(inTransaction, reservation, StoredRecord.claimed(reservation, presumed));
        return acquisition(() -> transactions.isUnused() ? restartingIfTaken(claim) : claim.get());
    }

    /**
     * Sends a claim that is the first command of its transaction. If another call has the key, the transaction restarts,
     * which loses nothing. So it survives a conflict, and a duplicate that waits gets a new snapshot for its next claim.
     */
    private Acquisition restartingIfTaken(Supplier<Acquisition> claim) {
        Acquisition reply;
        try {
            reply = claim.get();
        } catch (RuntimeException failure) {
            if (!abortedByConflict(failure)) {
                throw failure;
            }
            reply = new Acquisition.InProgress(Duration.ZERO);
        }
        if (reply instanceof Acquisition.InProgress) {
            transactions.restart();
        }
        return reply;
    }

    private Acquisition take(Documents records, Reservation reservation, Document fields) {
        String id = id(reservation.digest());
        StoredRecord found = new StoredRecord(records.insertOrUpdateIf(id, StoredRecord.ifGone(), fields));
        Duration leaseLeft = Duration.ZERO;
        if (found.is(RUNNING) && !found.owner().equals(reservation.owner())) {
            leaseLeft = isReleasedSinceSnapshot(records, id, found) ? Duration.ZERO : leases.endIfExpired(found);
            if (leaseLeft.isZero()) {
                Document ifAbandoned = op("$or", found.ifStillRunning(), StoredRecord.ifGone());
                found = new StoredRecord(records.insertOrUpdateIf(id, ifAbandoned, fields));
            }
        }
        if (found.owner().equals(reservation.owner()) && found.is(fields.getString("state"))) {
            return acquiredUnlessExpired(records, reservation, found);
        }
        if (!reservation.matches(found.fingerprint(), found.secondFingerprint())) {
            return Acquisition.Refused.MISMATCH;
        }
        return found.is(SUCCEEDED)
                ? new Acquisition.Succeeded(found.outcome(), found.remaining())
                : new Acquisition.InProgress(leaseLeft);
    }

    /** Taking such a record over is a write conflict, so the caller retries instead of waiting for a call that is over. */
    private boolean isReleasedSinceSnapshot(Documents records, String id, StoredRecord running) {
        Bson released = and(eq(id), eq("owner", id(running.owner())), eq("state", RELEASED));
        return records.equals(inTransaction) && apart.find(released).isPresent();
    }

    /** The clock that removes a token's record also rejects the token, so a node with a slow clock cannot reuse it. */
    private static Acquisition acquiredUnlessExpired(Documents records, Reservation reservation, StoredRecord taken) {
        Hold hold = new Hold(reservation.digest(), reservation.fingerprint(), reservation.owner(), taken.fence());
        if (taken.now().isAfter(reservation.usableUntil().orElse(Instant.MAX))) {
            records.update(owned(hold), StoredRecord.completed(Completion.FREE));
            return Acquisition.Refused.EXPIRED;
        }
        return new Acquisition.Acquired(hold, taken.tookOver());
    }

    @Override
    public Acquisition inspect(Digest digest, Predicate<Fingerprint> matches) {
        StoredRecord found;
        try {
            found = apart.find(eq(id(digest))).map(StoredRecord::new).orElse(null);
        } catch (RuntimeException failure) {
            return Acquisition.unavailable(failure);
        }
        if (found == null || found.isGone()) {
            return new Acquisition.InProgress(Duration.ZERO);
        }
        if (!matches.test(found.fingerprint())) {
            return Acquisition.Refused.MISMATCH;
        }
        return found.is(SUCCEEDED)
                ? new Acquisition.Succeeded(found.outcome(), found.remaining())
                : acquisition(() -> new Acquisition.InProgress(leases.remaining(found)));
    }

    @Override
    public List<Renewal.Answer> renew(List<Renewal> renewals) {
        return renewals.stream().map(this::renewOne).toList();
    }

    private Renewal.Answer renewOne(Renewal renewal) {
        Hold hold = renewal.hold();
        try {
            boolean isRenewed = isStored(hold, RUNNING) && leases.renew(hold.owner(), renewal.lease());
            return isRenewed ? Renewal.Answer.CONFIRMED : Renewal.Answer.LOST;
        } catch (RuntimeException failure) {
            return Renewal.Answer.UNKNOWN;
        }
    }

    @Override
    public Transition complete(Hold hold, Completion completion) {
        // A claim has already written a presumed completion, which this one replaces.
        boolean isClaim = hold.fence().isEmpty();
        Bson filter = isClaim ? owned(hold) : owned(hold, RUNNING);
        return update(inTransaction, filter, StoredRecord.completed(completion));
    }

    @Override
    public Transition completeApart(Hold hold, Completion completion) {
        Document fields = StoredRecord.completed(completion);
        return transition(() -> {
            boolean isApplied = apart.update(owned(hold, RUNNING), fields) || isStored(hold, fields.getString("state"));
            return isApplied ? Transition.APPLIED : Transition.NOT_OWNER;
        });
    }

    @Override
    public Transition amend(Hold hold, Bytes outcome) {
        return update(inTransaction, owned(hold, SUCCEEDED), new Document("outcome", outcome.toArray()));
    }

    @Override
    public Transition amendApart(Hold hold, Bytes outcome) {
        return update(apart, owned(hold, SUCCEEDED), new Document("outcome", outcome.toArray()));
    }

    @Override
    public Transition release(Hold hold) {
        return transition(() -> {
            // This write waits for a transaction that has completed the record, and then checks its filter again.
            Bson unfinished = and(owned(hold), Filters.ne("state", SUCCEEDED));
            if (apart.update(unfinished, StoredRecord.completed(Completion.FREE))) {
                return Transition.APPLIED;
            }
            return isStored(hold, SUCCEEDED) ? Transition.ALREADY_COMPLETED : Transition.NOT_OWNER;
        });
    }

    @Override
    public Transition revoke(Hold hold) {
        return update(apart, owned(hold), StoredRecord.completed(Completion.FREE));
    }

    @Override
    public Optional<JobRecords> jobRecords() {
        return Optional.of((digest, isOver, inCallersTransaction) ->
                transition(() -> expireIf(inCallersTransaction ? inTransaction : apart, digest, isOver)));
    }

    private static Transition expireIf(Documents records, Digest digest, Predicate<JobRecords.Run> isOver) {
        Bson succeeded = and(eq(id(digest)), eq("state", SUCCEEDED));
        StoredRecord run = records.find(succeeded).map(StoredRecord::new).orElse(null);
        if (run == null) {
            return Transition.APPLIED;
        }
        if (!isOver.test(new JobRecords.Run(run.owner(), run.outcome(), run.remaining(), run.age()))) {
            return Transition.NOT_OWNER;
        }
        Bson sameRun = and(succeeded, eq("owner", id(run.owner())));
        records.update(sameRun, StoredRecord.completed(Completion.FREE));
        return Transition.APPLIED;
    }

    private boolean isStored(Hold hold, String state) {
        return apart.find(owned(hold, state)).isPresent();
    }

    private static Bson owned(Hold hold) {
        return and(eq(id(hold.digest())), eq("owner", id(hold.owner())));
    }

    private static Bson owned(Hold hold, String state) {
        return and(owned(hold), eq("state", state));
    }

    private static Transition update(Documents records, Bson filter, Document fields) {
        return transition(() -> records.update(filter, fields) ? Transition.APPLIED : Transition.NOT_OWNER);
    }

    private static Transition transition(Supplier<Transition> step) {
        try {
            return step.get();
        } catch (RuntimeException failure) {
            return Transition.unavailable(failure);
        }
    }

    private static Acquisition acquisition(Supplier<Acquisition> step) {
        try {
            return step.get();
        } catch (RuntimeException failure) {
            return Acquisition.unavailable(failure);
        }
    }
}
