// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

import io.idempotent.Recovery;
import io.idempotent.internal.store.ChildKeyUse;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * A reservation as it was read, and how values are stored in its columns.
 *
 * @param fence its id and attempt
 * @param owner the owner of the last attempt
 * @param fingerprint what must not change under the key
 * @param secondFingerprint see {@link Reservation#secondFingerprint}
 * @param reconciles whether the attempt is in doubt when its lease expires
 * @param state the state
 * @param leaseLeft milliseconds until the later of both leases ends, which counts to the end of its millisecond; negative when
 *     over
 * @param isRenewed whether there is a second lease
 * @param retentionLeft milliseconds until it may be removed
 * @param outcome the stored outcome; empty until there is one
 */
public record Row(
        FencingToken fence,
        Owner owner,
        Fingerprint fingerprint,
        Optional<Fingerprint> secondFingerprint,
        boolean reconciles,
        State state,
        long leaseLeft,
        boolean isRenewed,
        long retentionLeft,
        Optional<Bytes> outcome) {

    public static final int TENANT_LENGTH = 200;
    public static final int OPERATION_LENGTH = 255;
    public static final int KEY_LENGTH = 255;
    public static final int FAILURE_LENGTH = 255;
    public static final int VERDICT_LENGTH = 255;
    public static final int SERIES_LENGTH = 100;
    public static final int OWNER_LENGTH = 16;

    private static final String NO_TENANT = "-";
    private static final String TENANT = "=";
    private static final int REPLACEMENT = 0xFFFD;
    private static final long ALMOST_A_MILLISECOND = 999_999;

    public static Row read(ResultSet row) throws SQLException {
        long reserved = row.getLong("lease_left");
        long renewed = row.getLong("renewed_left");
        boolean isRenewed = !row.wasNull();
        return new Row(
                FencingToken.read(row),
                owner(row.getBytes("owner")),
                new Fingerprint(Bytes.of(row.getBytes("fingerprint"))),
                Optional.ofNullable(row.getBytes("second_fingerprint"))
                        .filter(bytes -> bytes.length == Fingerprint.LENGTH)
                        .map(Bytes::of)
                        .map(Fingerprint::new),
                reconciles(row.getString("recovery")),
                State.of(row.getString("state")),
                isRenewed ? Math.max(reserved, renewed) : reserved,
                isRenewed,
                row.getLong("retention_left"),
                Optional.ofNullable(row.getBytes("result")).map(Bytes::of));
    }

    /** The same row with the milliseconds that are left of its renewed lease. */
    public Row renewed(long left) {
        return new Row(
                fence,
                owner,
                fingerprint,
                secondFingerprint,
                reconciles,
                state,
                Math.max(leaseLeft, left),
                true,
                retentionLeft,
                outcome);
    }

    /** Whether acquire may take the row over, as far as the reader could see. */
    public boolean absent() {
        return switch (state) {
            case RELEASED, RELEASED_BY_COMMIT -> true;
            case SUCCEEDED -> retentionLeft <= 0;
            case IN_PROGRESS -> leaseLeft < 0 && !reconciles;
            case IN_DOUBT -> false;
        };
    }

    boolean isCompletedBy(Hold hold) {
        return owner.equals(hold.owner()) && state.committed();
    }

    /** Whether its lease has expired, and it must be reconciled before it runs again, as far as the reader could see. */
    boolean expiredIntoDoubt() {
        return state == State.IN_PROGRESS && leaseLeft < 0 && reconciles;
    }

    /** What the next attempt on an absent row must know about the child keys of the earlier ones. */
    Optional<ChildKeyUse> childKeyUse() {
        if (state == State.SUCCEEDED || retentionLeft <= 0 || fingerprint.equals(Fingerprint.NONE)) {
            return Optional.empty();
        }
        Optional<ChildKeyUse> noted = outcome.flatMap(ChildKeyUse::read);
        return noted.isEmpty() && state == State.IN_PROGRESS
                ? Optional.of(new ChildKeyUse(false, fingerprint, secondFingerprint))
                : noted;
    }

    Duration remainingLease() {
        return Duration.ofMillis(Math.max(0, leaseLeft));
    }

    /** Without the margin that the row may have. */
    Duration remainingRetention() {
        Duration left = Duration.ofMillis(retentionLeft);
        return left.minus(RetentionMargin.of(left));
    }

    /** The reply to another attempt, while the row is not absent. */
    public Acquisition replyTo(Reservation reservation) {
        return matches(reservation) ? replyToDuplicate() : Acquisition.Refused.MISMATCH;
    }

    /** Whether a call is a retry of the one that has the row. */
    boolean matches(Reservation reservation) {
        return reservation.matches(fingerprint, secondFingerprint);
    }

    /** The same for an attempt whose fingerprint matches. */
    Acquisition replyToDuplicate() {
        if (state == State.IN_DOUBT || expiredIntoDoubt()) {
            return Acquisition.Refused.IN_DOUBT;
        }
        if (state == State.SUCCEEDED) {
            // Some databases store an empty value as NULL.
            return new Acquisition.Succeeded(outcome.orElseGet(Bytes::empty), remainingRetention());
        }
        return new Acquisition.InProgress(remainingLease());
    }

    /** Changes the row, unless it has changed since it was read. */
    public boolean change(Session session, SqlStatement statement, Parameters values) throws SQLException {
        return change(session, statement, values.and(asRead()), isRenewed);
    }

    /**
     * Every transaction locks the reservation before its lease: two orders would deadlock. Dropping the lease waits for a renewal that
     * is under way. It is skipped if there is none, because a DELETE that finds nothing can lock a gap.
     */
    public static boolean change(Session session, SqlStatement statement, Parameters row, boolean isRenewed)
            throws SQLException {
        if (isRenewed) {
            if (session.update(SqlStatement.LOCK_EXPIRED, row) == 0) {
                return false;
            }
            session.update(SqlStatement.DROP_EXPIRED_LEASE, row);
        }
        return session.update(statement, row) == 1;
    }

    /** The parameters that find this row while it is unchanged. */
    public Parameters asRead() {
        return fence.parameters().and("owner", owner);
    }

    // How values are stored in columns.

    /** Stored as 1 if the operation is an annotated method, else as 0. */
    record OfMethod(String operation) {}

    /** The parameters of a new attempt. */
    public static Parameters parameters(Reservation reservation) {
        Reservation.Origin origin = reservation.origin();
        return Parameters.of("digest", reservation.digest())
                .and("tenant", tenant(origin.tenant()))
                .and("operation", text(origin.operation(), OPERATION_LENGTH))
                .and("key", text(origin.key(), KEY_LENGTH))
                .and("new_owner", reservation.owner())
                .and("fingerprint", reservation.fingerprint())
                .and("second_fingerprint", reservation.secondFingerprint())
                .and("recovery", reservation.recovery())
                .and("of_method", new OfMethod(origin.operation()))
                .and("lease", reservation.lease())
                .and("retention", reservation.retention());
    }

    /** The parameters that find the row of an attempt. A claim has neither <code>:id</code> nor <code>:attempt</code>. */
    public static Parameters parameters(Hold hold) {
        Parameters row = hold.fence().isPresent() ? FencingToken.of(hold).parameters() : Parameters.NONE;
        return row.and("digest", hold.digest()).and("owner", hold.owner());
    }

    /** A value as its column stores it: bytes, a number, or a string. */
    static Object sanitized(Object value) {
        if (value instanceof Digest digest) {
            return digest.value();
        }
        if (value instanceof Fingerprint fingerprint) {
            return fingerprint.value();
        }
        if (value instanceof Owner owner) {
            return owner(owner);
        }
        if (value instanceof Duration duration) {
            return millis(duration);
        }
        if (value instanceof Recovery recovery) {
            return recovery(recovery);
        }
        return value instanceof Doubt reason ? reason(reason) : value;
    }

    /** Every tenant gets a prefix, so that none, whatever its name, equals "no tenant". */
    public static Text tenant(Optional<String> tenant) {
        return text(tenant.map(name -> TENANT + name).orElse(NO_TENANT), TENANT_LENGTH);
    }

    public static Optional<String> tenant(String column) {
        return column.equals(NO_TENANT) ? Optional.empty() : Optional.of(column.substring(TENANT.length()));
    }

    public static Reservation.Origin origin(ResultSet row) throws SQLException {
        return new Reservation.Origin(
                tenant(string(row, "tenant_id")), string(row, "operation"), string(row, "key_text"));
    }

    /** Reads a column that was written as {@link #text} and is not NULL. */
    public static String string(ResultSet row, String column) throws SQLException {
        return TextEncoding.decode(row.getString(column));
    }

    /**
     * Text for people to read: what a database may reject (NUL, halves of a surrogate pair) is replaced and the rest is
     * cut, since a reservation must not fail because of it.
     */
    public static Text text(String text, int length) {
        if (text.length() <= length && isPlain(text)) {
            return new Text(text, length);
        }
        StringBuilder sanitized = new StringBuilder();
        text.codePoints()
                .map(character -> storable(character) ? character : REPLACEMENT)
                .takeWhile(character -> sanitized.length() + Character.charCount(character) <= length)
                .forEach(sanitized::appendCodePoint);
        return new Text(sanitized.toString(), length);
    }

    /** Whether it has neither control characters nor surrogates. A loop, since each call passes here three times. */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!storable(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean storable(int character) {
        return !Character.isISOControl(character) && Character.getType(character) != Character.SURROGATE;
    }

    public static Bytes owner(Owner owner) {
        return Bytes.of(ByteBuffer.allocate(OWNER_LENGTH)
                .putLong(owner.id().getMostSignificantBits())
                .putLong(owner.id().getLeastSignificantBits())
                .array());
    }

    public static Owner owner(byte[] column) {
        ByteBuffer bytes = ByteBuffer.wrap(column);
        return new Owner(new UUID(bytes.getLong(), bytes.getLong()));
    }

    /**
     * What a row's {@code recovery} column says. It is the reservation's own: another version of the application must not
     * run again what this one asked to be reconciled.
     */
    private static String recovery(Recovery recovery) {
        return recovery == Recovery.RECONCILE ? "D" : "A";
    }

    /** Whether an attempt is in doubt when its lease has expired. An unknown code, of a later version, is never guessed at. */
    public static boolean reconciles(String recovery) {
        return switch (recovery) {
            case "D" -> true;
            case "A" -> false;
            default -> throw new IllegalStateException("Unknown recovery of a reservation: " + recovery);
        };
    }

    /** What a row's {@code doubt_reason} column says. */
    private static String reason(Doubt reason) {
        return switch (reason) {
            case FAILED -> "F";
            case ABANDONED -> "A";
            case LEASE_ENDED -> "L";
        };
    }

    /** The reason is only displayed, so an unknown or missing code reads as an expired lease. */
    public static Doubt reason(String code) {
        return switch (String.valueOf(code)) {
            case "F" -> Doubt.FAILED;
            case "A" -> Doubt.ABANDONED;
            default -> Doubt.LEASE_ENDED;
        };
    }

    /** Rounded up: a lease is never shorter than asked for. */
    private static long millis(Duration duration) {
        return duration.plusNanos(ALMOST_A_MILLISECOND).toMillis();
    }

    /** What a row's {@code state} column says. */
    public enum State {
        IN_PROGRESS("P"),
        SUCCEEDED("S"),
        /** Released by an attempt that left no effect. */
        RELEASED("R"),
        /** Released by the commit of an attempt that is to run again: done for its owner, absent for all others. */
        RELEASED_BY_COMMIT("C"),
        /** It is not known whether its attempt had its effect. */
        IN_DOUBT("D");

        private final String code;

        State(String code) {
            this.code = code;
        }

        /** As it is bound to a statement. */
        @Override
        public String toString() {
            return code;
        }

        /** An unknown code, of a later version, is never guessed at. */
        public static State of(String code) {
            for (State state : values()) {
                if (state.code.equals(code)) {
                    return state;
                }
            }
            throw new IllegalStateException("Unknown state of a reservation: " + code);
        }

        /** Whether the commit point of the row's owner is in force. */
        boolean committed() {
            return this == SUCCEEDED || this == RELEASED_BY_COMMIT;
        }

        boolean isReleased() {
            return this == RELEASED || this == RELEASED_BY_COMMIT;
        }
    }

    /**
     * A number that only grows for its digest: the row's id in the upper bits, the attempts on that row in the lower ones.
     * Ids are never given twice and grow, so a new row's fencing tokens lie above all those of the rows before it, even when every
     * trace of them is gone. The fencing token names the row, too.
     *
     * @param row the id of the row, at least 1
     * @param attempt the number of the attempt on this row, from 1
     */
    public record FencingToken(long row, int attempt) {
        private static final int ATTEMPT_BITS = 20;
        private static final int FIRST = 1;
        private static final long MAX_ROW = Long.MAX_VALUE >> ATTEMPT_BITS;

        /** A row that has seen this many attempts is replaced by a new one. */
        static final int MAX_ATTEMPT = (1 << ATTEMPT_BITS) - 1;

        public FencingToken {
            if (row < 1 || row > MAX_ROW || attempt < FIRST || attempt > MAX_ATTEMPT) {
                throw new IllegalArgumentException("No fencing token has row " + row + " and attempt " + attempt);
            }
        }

        public static FencingToken read(ResultSet row) throws SQLException {
            return new FencingToken(row.getLong("id"), row.getInt("attempt"));
        }

        static FencingToken first(long row) {
            return new FencingToken(row, FIRST);
        }

        public static FencingToken of(Hold hold) {
            long number = hold.fence()
                    .orElseThrow(() ->
                            new IllegalArgumentException("A hold without a fencing token is not from this" + " store"));
            return new FencingToken(number >> ATTEMPT_BITS, (int) (number & MAX_ATTEMPT));
        }

        public Parameters parameters() {
            return Parameters.of("id", row).and("attempt", attempt);
        }

        FencingToken next() {
            return new FencingToken(row, attempt + 1);
        }

        boolean isLast() {
            return attempt == MAX_ATTEMPT;
        }

        public long number() {
            return row << ATTEMPT_BITS | attempt;
        }
    }
}
