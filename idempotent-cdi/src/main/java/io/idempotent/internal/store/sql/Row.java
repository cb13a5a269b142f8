// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.Stream;

import io.idempotent.Recovery;
import io.idempotent.internal.protocol.store.ChildKeyUse;
import io.idempotent.internal.protocol.store.RecordMatcher;
import io.idempotent.internal.protocol.store.RetentionMargin;
import io.idempotent.internal.protocol.store.Sighting.OldRow;
import io.idempotent.internal.store.sql.statement.Parameters;
import io.idempotent.internal.store.sql.statement.Sql;
import io.idempotent.internal.store.sql.statement.SqlStatement;
import io.idempotent.internal.store.sql.statement.Text;
import io.idempotent.internal.store.sql.statement.TextEncoding;
import io.idempotent.internal.value.outcome.KeySecret;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Doubt;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;

/**
 * A row of the reservation table, as it was read. The static methods convert between Java values and column values.
 *
 * @param fence the fencing token, which consists of the row's id and attempt number
 * @param owner the id of the last attempt that acquired the key
 * @param fingerprint the hash of the payload, which a retry with the same key must match
 * @param secondFingerprint see {@link Reservation#secondFingerprint}
 * @param reconciles whether an expired lease leaves the attempt in doubt, so that the call may not run again until
 *     somebody has found out whether it took effect
 * @param state the value of the state column
 * @param leaseLeft milliseconds until the original lease and the renewed one have both expired; the lease is still
 *     valid at zero, and has expired if this is negative
 * @param isRenewed whether the attempt has a renewed lease in the lease table
 * @param retentionLeft milliseconds until the row may be removed
 * @param outcome the stored outcome; empty until there is one
 * @param note what operators and the reconciler have decided about the call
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
        Optional<Bytes> outcome,
        VerdictNote note) {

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
        return read(row, isRenewed ? Math.max(reserved, renewed) : reserved, isRenewed);
    }

    /** Reads a row without its lease. The result is complete unless the row is in progress. */
    public static Row readWithoutLease(ResultSet row) throws SQLException {
        return read(row, 0, false);
    }

    private static Row read(ResultSet row, long leaseLeft, boolean isRenewed) throws SQLException {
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
                leaseLeft,
                isRenewed,
                row.getLong("retention_left"),
                Optional.ofNullable(row.getBytes("result")).map(Bytes::of),
                VerdictNote.read(row));
    }

    /** Returns a copy of this row that has a renewed lease with the given number of milliseconds left. */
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
                outcome,
                note);
    }

    /** Returns this row with at least a millisecond of retention left. */
    Row unexpired() {
        return new Row(
                fence,
                owner,
                fingerprint,
                secondFingerprint,
                reconciles,
                state,
                leaseLeft,
                isRenewed,
                Math.max(1, retentionLeft),
                outcome,
                note);
    }

    /**
     * Returns whether the row counts as absent, so that a new attempt may take its key over. That is the case if the
     * row is released or past its retention. It is also the case if the lease has expired and the call may simply run
     * again. The result describes the row as it was read, and it may have changed since.
     */
    public boolean canBeTakenOver() {
        return switch (state) {
            case RELEASED, RELEASED_BY_COMMIT -> true;
            case SUCCEEDED -> retentionLeft <= 0;
            case IN_PROGRESS -> leaseLeft < 0 && !reconciles;
            case IN_DOUBT -> false;
        };
    }

    /** Returns whether the row is in progress although its lease has expired. */
    public boolean hasExpiredLease() {
        return state == State.IN_PROGRESS && leaseLeft < 0;
    }

    boolean isCompletedBy(Hold hold) {
        return owner.equals(hold.owner()) && state.committed();
    }

    /**
     * Returns whether the attempt is in doubt because its lease has expired: the call may not run again until somebody
     * has found out whether it took effect. The result describes the row as it was read, and it may have changed since.
     */
    boolean expiredIntoDoubt() {
        return hasExpiredLease() && reconciles;
    }

    /**
     * Returns the payload fingerprints of earlier attempts that may have sent child keys. A child key is an idempotency
     * key that an attempt derives from its own key, to call another system. The attempt that takes this row over
     * derives the same child keys, so it must know whether that system may have seen them with a different payload.
     */
    Optional<ChildKeyUse> childKeyUse() {
        if (state == State.SUCCEEDED || retentionLeft <= 0 || fingerprint.equals(Fingerprint.NONE)) {
            return Optional.empty();
        }
        Optional<ChildKeyUse> noted = outcome.flatMap(ChildKeyUse::read);
        // If the row that is taken over still says "in progress", its attempt has lost its lease, for example in a
        // crash. That attempt never recorded which child keys it sent, so it may have sent any of them with its
        // payload.
        ChildKeyUse.Entry unreported =
                new ChildKeyUse.Entry(OptionalLong.empty(), false, fingerprint, secondFingerprint);
        return state == State.IN_PROGRESS ? ChildKeyUse.appended(noted, Stream.of(unreported)) : noted;
    }

    /**
     * Returns the note for the attempt that takes this row's key over. A retry inherits what operators have written. After a
     * success, the next attempt is a new call, and inherits nothing.
     */
    public VerdictNote inheritedNote() {
        return state.committed() ? VerdictNote.NONE : note.forNextAttempt();
    }

    Duration remainingLease() {
        return Duration.ofMillis(Math.max(0, leaseLeft));
    }

    /**
     * Returns the remaining retention. It subtracts the {@link RetentionMargin}, the small extra time that a dialect
     * may have added when it inserted the row.
     */
    Duration remainingRetention() {
        Duration left = Duration.ofMillis(retentionLeft);
        return left.minus(RetentionMargin.of(left));
    }

    /**
     * Returns the store's reply to another attempt with this row's key. Call this method only if the row still blocks
     * the key, which means that {@link #canBeTakenOver} is false.
     */
    public Acquisition replyTo(Reservation reservation) {
        return matches(reservation) ? replyToDuplicate() : Acquisition.Refused.MISMATCH;
    }

    /** Returns whether a new call has the same fingerprint as this row, and so is a retry of the row's call. */
    boolean matches(Reservation reservation) {
        return reservation.matches(fingerprint, secondFingerprint);
    }

    boolean matches(RecordMatcher matcher) {
        return matcher.matches(fingerprint, second -> secondFingerprint.equals(Optional.of(second)));
    }

    /**
     * Returns the store's reply to a duplicate, whose fingerprint matches this row. The reply says that the first call
     * has succeeded, is in progress, or is in doubt (nobody knows whether it took effect).
     */
    Acquisition replyToDuplicate() {
        if (state == State.IN_DOUBT || expiredIntoDoubt()) {
            return Acquisition.Refused.IN_DOUBT;
        }
        if (state == State.SUCCEEDED) {
            // A missing outcome counts as an empty one, because some databases store an empty value as NULL.
            return new Acquisition.Succeeded(outcome.orElseGet(Bytes::empty), remainingRetention());
        }
        return new Acquisition.InProgress(remainingLease());
    }

    /**
     * Runs a statement that updates or deletes this row. Returns false if the row has changed since it was read.
     *
     * @param values the row's digest, and any other parameter that {@link #asRead} lacks
     */
    public boolean change(Session session, SqlStatement statement, Parameters values) throws SQLException {
        return change(session, statement, values.and(asRead()), isRenewed);
    }

    /**
     * Runs a statement that updates or deletes one reservation, and returns whether it affected the row.
     *
     * <p>If the attempt's lease was renewed, the lease has a row of its own in the lease table, and two steps come
     * first. This method locks the reservation, and then deletes the lease row if it has expired. The deletion waits
     * for a renewal that is under way. To avoid deadlocks, every transaction must lock the reservation before the lease
     * row.
     *
     * <p>If the lease was never renewed, there is no lease row. Both steps are then skipped, because a DELETE that
     * finds nothing can lock a gap in the index.
     */
    public static boolean change(Session session, Sql statement, Parameters row, boolean isRenewed)
            throws SQLException {
        if (isRenewed) {
            if (session.update(SqlStatement.LOCK_EXPIRED, row) == 0) {
                return false;
            }
            session.update(SqlStatement.DROP_EXPIRED_LEASE, row);
        }
        return session.update(statement, row) == 1;
    }

    /** Identifies this row to a claim that takes it over. */
    public OldRow asOldRow() {
        return new OldRow(fence.row(), owner);
    }

    /**
     * Returns the row's id, attempt number and owner as statement parameters. A statement that requires all three
     * affects the row only if no other attempt has taken it over since it was read.
     */
    public Parameters asRead() {
        return fence.parameters().and("owner", owner);
    }

    // The following members convert values to and from their columns.

    /**
     * The value for the column {@code of_method}. It is bound as 1 if the operation is an annotated method, and as 0
     * otherwise.
     */
    record OfMethod(String operation) {}

    /** Returns the parameters with which the row of a new attempt is written. */
    public static Parameters parameters(Reservation reservation) {
        Reservation.Origin origin = reservation.origin();
        return Parameters.of("digest", reservation.digest())
                .and("tenant", tenant(origin.tenant()))
                .and("operation", text(origin.operation(), OPERATION_LENGTH))
                .and("key", text(origin.key(), KEY_LENGTH))
                .and("new_owner", reservation.owner())
                .and("fingerprint", reservation.fingerprint())
                .and("second_fingerprint", reservation.secondFingerprint())
                .and("recovery", recovery(reservation))
                .and("of_method", new OfMethod(origin.operation()))
                .and("lease", reservation.lease())
                .and("retention", reservation.retention());
    }

    /**
     * Returns the parameters that identify the row of an attempt. For a claim, which has no fencing token,
     * <code>:id</code> and <code>:attempt</code> are missing.
     */
    public static Parameters parameters(Hold hold) {
        Parameters row = hold.fence().isPresent() ? FencingToken.of(hold).parameters() : Parameters.NONE;
        return row.and("digest", hold.digest()).and("owner", hold.owner());
    }

    /**
     * Asks the database whether a key has passed its own expiry time, <code>:usable_until</code>, which is
     * {@code Long.MAX_VALUE} for a key without one. The purge removes the row of such a key only after that time, by the
     * same clock. So a key whose row was purged always counts as expired, and cannot be reserved again.
     */
    public static boolean hasKeyExpired(Session session, Parameters values) throws SQLException {
        return !values.get("usable_until").equals(Long.MAX_VALUE)
                && session.first(SqlStatement.TIME_LEFT, left -> left.getLong(1) < 0, values)
                        .orElseThrow();
    }

    /** Converts a value to the form that its column stores: bytes, a number, or a string. */
    static Object columnValue(Object value) {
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
        return value instanceof Doubt reason ? reason(reason) : value;
    }

    /**
     * Returns the value of the tenant column. Every tenant name gets a prefix, so that no name can equal the value that
     * stands for "no tenant".
     */
    public static Text tenant(Optional<String> tenant) {
        return text(tenant.map(name -> TENANT + name).orElse(NO_TENANT), TENANT_LENGTH);
    }

    static Optional<String> tenant(String column) {
        return column.equals(NO_TENANT) ? Optional.empty() : Optional.of(column.substring(TENANT.length()));
    }

    public static Reservation.Origin origin(ResultSet row) throws SQLException {
        return new Reservation.Origin(
                tenant(string(row, "tenant_id")), string(row, "operation"), string(row, "key_text"));
    }

    /** Reads and decodes a column that was written with {@link #text}. The column must not be NULL. */
    public static String string(ResultSet row, String column) throws SQLException {
        return TextEncoding.decode(row.getString(column));
    }

    /**
     * Prepares a string for a column that only people read. Characters that a database may reject, such as NUL or half
     * of a surrogate pair, are replaced, and the string is cut to the column's length. A reservation must not fail
     * because of such a string.
     */
    public static Text text(String text, int length) {
        if (text.length() <= length && isPlain(text)) {
            return new Text(text, length);
        }
        StringBuilder sanitized = new StringBuilder();
        text.codePoints()
                .map(character -> isStorable(character) ? character : REPLACEMENT)
                .takeWhile(character -> sanitized.length() + Character.charCount(character) <= length)
                .forEach(sanitized::appendCodePoint);
        return new Text(sanitized.toString(), length);
    }

    /**
     * Returns whether the string has neither control characters nor surrogates. It uses a loop for speed, because it
     * runs three times for each idempotent call.
     */
    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isStorable(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isStorable(int character) {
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
     * Returns the code for the {@code recovery} column, which says whether a call may simply run again after its lease
     * has expired. Each row stores that choice, so that another version of the application does not rerun a call whose
     * effect this version wanted to have checked first.
     *
     * <p>"K" means the same as "A", for a row with keyed fingerprints. A node of 2.0.0 cannot compare those, and would
     * report a reused key. It does not know this code, and so asks for a retry instead.
     */
    private static String recovery(Reservation reservation) {
        if (reservation.recovery() == Recovery.RECONCILE) {
            return "D";
        }
        return KeySecret.isKeyed(reservation.fingerprint()) ? "K" : "A";
    }

    /**
     * Returns whether the code in the {@code recovery} column means that an expired lease leaves the attempt in doubt,
     * so that the call must not simply run again. For an unknown code, which a later version may have written, this
     * method throws instead of guessing.
     */
    public static boolean reconciles(String recovery) {
        return switch (recovery) {
            case "D" -> true;
            case "A", "K" -> false;
            default -> throw new IllegalStateException("Unknown recovery of a reservation: " + recovery);
        };
    }

    /** Returns the code for the {@code doubt_reason} column. */
    private static String reason(Doubt reason) {
        return switch (reason) {
            case FAILED -> "F";
            case ABANDONED -> "A";
            case LEASE_ENDED -> "L";
        };
    }

    /**
     * Parses the {@code doubt_reason} column. The reason is only displayed, so an unknown or missing code is read as an
     * expired lease.
     */
    public static Doubt reason(String code) {
        return switch (String.valueOf(code)) {
            case "F" -> Doubt.FAILED;
            case "A" -> Doubt.ABANDONED;
            default -> Doubt.LEASE_ENDED;
        };
    }

    /** Converts a duration to milliseconds. It rounds up, so that a lease is never shorter than requested. */
    private static long millis(Duration duration) {
        return duration.plusNanos(ALMOST_A_MILLISECOND).toMillis();
    }

    /** The values of the {@code state} column. */
    public enum State {
        IN_PROGRESS("P"),
        SUCCEEDED("S"),
        /** The key was released by an attempt that had no effect. */
        RELEASED("R"),
        /**
         * The attempt has committed without retaining an outcome, so the call may run again. The attempt itself sees
         * the row as completed, and all other attempts treat the key as free.
         */
        RELEASED_BY_COMMIT("C"),
        /** It is not known whether the row's attempt had its effect. */
        IN_DOUBT("D");

        private final String code;

        State(String code) {
            this.code = code;
        }

        /** Returns the one-letter code, which is what a statement binds for the state column. */
        @Override
        public String toString() {
            return code;
        }

        /**
         * Parses the state column. Throws for an unknown code, which a later version may have written, instead of
         * guessing.
         */
        public static State of(String code) {
            for (State state : values()) {
                if (state.code.equals(code)) {
                    return state;
                }
            }
            throw new IllegalStateException("Unknown state of a reservation: " + code);
        }

        /**
         * Returns whether the attempt that owns the row has completed the call, whether or not its outcome is retained.
         */
        boolean committed() {
            return this == SUCCEEDED || this == RELEASED_BY_COMMIT;
        }

        public boolean isReleased() {
            return this == RELEASED || this == RELEASED_BY_COMMIT;
        }
    }

    /**
     * A fencing token, which is a number that grows with each attempt on a key. The upper bits are the row's id, and
     * the lower bits count the attempts on that row. Ids grow and are never reused, so the tokens of a new row are
     * greater than those of all earlier rows, even after those rows are purged. The token also identifies the row.
     *
     * @param row the id of the row, at least 1
     * @param attempt the number of the attempt on this row, from 1
     */
    public record FencingToken(long row, int attempt) {
        private static final int ATTEMPT_BITS = 20;
        private static final int FIRST = 1;
        private static final long MAX_ROW = Long.MAX_VALUE >> ATTEMPT_BITS;

        /** The highest attempt number of a row. After that many attempts, the row is replaced by a new one. */
        public static final int MAX_ATTEMPT = (1 << ATTEMPT_BITS) - 1;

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
                            new IllegalArgumentException("A hold without a fencing token is not from this store"));
            return new FencingToken(number >> ATTEMPT_BITS, (int) (number & MAX_ATTEMPT));
        }

        public Parameters parameters() {
            return Parameters.of("id", row).and("attempt", attempt);
        }

        FencingToken next() {
            return new FencingToken(row, attempt + 1);
        }

        /** Returns whether the row is retired: its attempt numbers are used up, so a reservation must replace it. */
        public boolean isLast() {
            return attempt == MAX_ATTEMPT;
        }

        public long number() {
            return row << ATTEMPT_BITS | attempt;
        }
    }
}
