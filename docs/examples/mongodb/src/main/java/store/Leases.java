// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.time.Duration;
import java.util.List;

import com.mongodb.client.MongoCollection;
import io.idempotent.spi.Owner;
import org.bson.Document;

import static com.mongodb.client.model.Filters.eq;
import static store.Expressions.NOW;
import static store.Expressions.fromNow;
import static store.Expressions.op;
import static store.StoredRecord.id;

/**
 * Stores renewed leases in a collection of their own, by owner. MongoDB aborts a transaction that writes a document
 * which has changed since the transaction began. So if a renewal wrote the record, no long call could complete it.
 *
 * <p>Before {@code acquire} takes a running record over, it marks the expired lease as ended, so that a late renewal gets
 * {@code LOST}.
 */
final class Leases {
    private final Documents leases;

    Leases(MongoCollection<Document> collection, Duration timeout) {
        this.leases = Documents.apart(collection, List.of("until", "ended"), timeout);
    }

    void createPurgeIndex() {
        leases.createPurgeIndex();
    }

    /** Returns false if another attempt has already ended the lease. */
    boolean renew(Owner owner, Duration lease) {
        return !setUnlessEnded(owner, fromNow(lease)).getBoolean("ended");
    }

    /** Returns what is left of a running record's lease, or zero. */
    Duration remaining(StoredRecord running) {
        Duration left =
                leases.find(eq(id(running.owner()))).map(Leases::timeLeft).orElseGet(running::remaining);
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Returns the same as {@link #remaining}, and ends an expired lease, so that no late renewal can revive it. */
    Duration endIfExpired(StoredRecord running) {
        Document lease = setUnlessEnded(running.owner(), op("$ifNull", "$until", running.until()));
        return lease.getBoolean("ended") ? Duration.ZERO : timeLeft(lease);
    }

    private Document setUnlessEnded(Owner owner, Document until) {
        Document fields = new Document("until", until).append("ended", op("$lte", until, NOW));
        return leases.insertOrUpdateIf(id(owner), op("$not", "$ended"), fields);
    }

    private static Duration timeLeft(Document lease) {
        return Duration.between(
                lease.getDate("now").toInstant(), lease.getDate("until").toInstant());
    }
}
