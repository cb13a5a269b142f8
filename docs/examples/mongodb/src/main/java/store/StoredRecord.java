// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package store;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import org.bson.Document;
import org.bson.types.Binary;

import static store.Expressions.NOW;
import static store.Expressions.fromNow;
import static store.Expressions.literal;
import static store.Expressions.op;

/**
 * The format of a record. The static methods build the fields to write, and an instance reads a document. The field
 * {@code until} is the end of the first lease while the call runs, and the end of the retention afterwards.
 */
record StoredRecord(Document document) {
    static final String RUNNING = "running";
    static final String SUCCEEDED = "succeeded";
    static final String RELEASED = "released";

    static final List<String> FIELDS = List.of(
            "state", "owner", "fingerprint", "secondFingerprint", "fence", "tookOver", "since", "until", "outcome");

    static String id(Digest digest) {
        return digest.value().hex();
    }

    static String id(Owner owner) {
        return owner.id().toString();
    }

    static Document reserved(Reservation reservation) {
        // The clock keeps the fencing token growing after the purge has deleted a key's record.
        Document microseconds = op("$multiply", op("$toLong", NOW), 1000);
        return takenBy(reservation)
                .append("state", RUNNING)
                .append("until", fromNow(reservation.lease()))
                .append("fence", op("$max", op("$add", "$fence", 1), microseconds))
                .append("outcome", null);
    }

    static Document claimed(Reservation reservation, Completion presumed) {
        Document fields = takenBy(reservation);
        fields.putAll(completed(presumed));
        return fields;
    }

    static Document completed(Completion completion) {
        return new Document("state", completion.outcome().isPresent() ? SUCCEEDED : RELEASED)
                .append("until", fromNow(completion.retention()))
                .append("outcome", completion.outcome().map(Bytes::toArray).orElse(null));
    }

    private static Document takenBy(Reservation reservation) {
        Optional<Bytes> second = reservation.secondFingerprint().map(Fingerprint::value);
        return new Document("owner", id(reservation.owner()))
                .append("fingerprint", reservation.fingerprint().value().toArray())
                .append("secondFingerprint", second.map(Bytes::toArray).orElse(null))
                .append("operation", literal(reservation.origin().operation()))
                .append("tookOver", op("$eq", "$state", RUNNING));
    }

    boolean is(String state) {
        return document.getString("state").equals(state);
    }

    Owner owner() {
        return new Owner(UUID.fromString(document.getString("owner")));
    }

    Fingerprint fingerprint() {
        return new Fingerprint(bytes("fingerprint").orElseThrow());
    }

    Optional<Fingerprint> secondFingerprint() {
        return bytes("secondFingerprint").map(Fingerprint::new);
    }

    /** Returns the fencing token of a reservation. A claim has none. */
    OptionalLong fence() {
        return is(RUNNING) ? OptionalLong.of(document.getLong("fence")) : OptionalLong.empty();
    }

    boolean tookOver() {
        return document.getBoolean("tookOver");
    }

    Bytes outcome() {
        return bytes("outcome").orElseThrow();
    }

    /** Returns the server's time at which the record was read. */
    Instant now() {
        return document.getDate("now").toInstant();
    }

    Instant until() {
        return document.getDate("until").toInstant();
    }

    Duration remaining() {
        return Duration.between(now(), until());
    }

    Duration age() {
        return Duration.between(document.getDate("since").toInstant(), now());
    }

    /** Returns whether the record counts as absent, although the purge has not deleted it yet. */
    boolean isGone() {
        return is(RELEASED) || (is(SUCCEEDED) && !until().isAfter(now()));
    }

    /** Returns the condition of {@link #isGone}, for MongoDB to evaluate. */
    static Document ifGone() {
        Document isPastRetention = op("$and", op("$eq", "$state", SUCCEEDED), op("$lte", "$until", NOW));
        return op("$or", op("$eq", "$state", RELEASED), isPastRetention);
    }

    /** Returns the condition that this record's attempt is still unfinished, for MongoDB to evaluate. */
    Document ifStillRunning() {
        return op("$and", op("$eq", "$owner", id(owner())), op("$eq", "$state", RUNNING));
    }

    private Optional<Bytes> bytes(String field) {
        return Optional.ofNullable(document.get(field, Binary.class)).map(binary -> Bytes.of(binary.getData()));
    }
}
