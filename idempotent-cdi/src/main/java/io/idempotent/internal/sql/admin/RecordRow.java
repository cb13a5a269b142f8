// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.sql.admin;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.idempotent.IdempotencyRecord;
import io.idempotent.KeyType;
import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.reconcile.InDoubtRecords.InDoubtRecord;
import io.idempotent.internal.result.OutcomeKind;
import io.idempotent.internal.sql.Row;
import io.idempotent.internal.sql.Row.FencingToken;
import io.idempotent.internal.sql.Row.State;
import io.idempotent.internal.sql.TextEncoding;
import io.idempotent.internal.store.KeyText;
import io.idempotent.spi.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * A row as operators read it. Of its result, only the kind is read.
 *
 * @param state its state column
 * @param attempt its last attempt, in doubt or not
 * @param reconciles whether it is in doubt when its lease expires
 * @param since when it got its state
 * @param heldUntil when the later of its leases expires
 * @param expiresAt when its retention ends
 * @param retentionLeft negative or zero if it has expired
 * @param note the last verdict or decision
 * @param exception the class name of what the call threw and committed, even if that is a replayed exception
 * @param kind the second byte of its outcome; empty if it has none
 */
public record RecordRow(
        State state,
        InDoubtRecord attempt,
        boolean reconciles,
        Instant since,
        Instant heldUntil,
        Instant expiresAt,
        Duration retentionLeft,
        Optional<String> note,
        Optional<String> exception,
        Bytes kind) {

    public static final Bytes REJECTION = kind(OutcomeKind.REJECTION);

    public static RecordRow read(ResultSet row) throws SQLException {
        State state = State.of(row.getString("state"));
        String since = switch (state) {
            case IN_PROGRESS -> "reserved_at";
            case IN_DOUBT -> "doubt_at";
            case RELEASED, RELEASED_BY_COMMIT, SUCCEEDED -> "handled_at";
        };
        return new RecordRow(
                state,
                SqlInDoubtRecords.doubtful(row),
                Row.reconciles(row.getString("recovery")),
                SqlInDoubtRecords.instant(row, since),
                SqlInDoubtRecords.instant(row, "held_until"),
                SqlInDoubtRecords.instant(row, "expires_at"),
                Duration.ofMillis(row.getLong("expires_at") - row.getLong("seen_at")),
                Optional.ofNullable(row.getString("verdict_note")).map(TextEncoding::decode),
                Optional.ofNullable(row.getString("failure_note")).map(TextEncoding::decode),
                kind(row.getBytes("outcome_kind")));
    }

    /** By the last byte, because some databases can only cut off the end of a result. */
    private static Bytes kind(byte @Nullable [] start) {
        return start == null || start.length == 0 ? Bytes.empty() : Bytes.of(new byte[] {start[start.length - 1]});
    }

    private static Bytes kind(OutcomeKind kind) {
        return kind(kind.withoutContent().toArray());
    }

    /** Whether the exception is no result. Once its HTTP response has replaced the outcome, only the operation tells. */
    private boolean isFailure(String type, Optional<Definition> definition) {
        if (kind.equals(REJECTION) || kind.equals(kind(OutcomeKind.CODED_REJECTION))) {
            return false;
        }
        return kind.equals(kind(OutcomeKind.FAILURE))
                || definition.map(Definition::replayOn).orElse(List.of()).stream()
                        .noneMatch(listed -> isSubclass(type, listed));
    }

    private static boolean isSubclass(String type, Class<?> of) {
        try {
            return of.isAssignableFrom(Class.forName(type, false, of.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError unknown) {
            return false;
        }
    }

    /** Changes with every step but a question to the reconciler. */
    String id() {
        return fence().row() + "-" + fence().attempt() + "-" + state + "-"
                + attempt.owner().id();
    }

    /** The row that an id names. */
    static long row(String id) {
        try {
            return Long.parseLong(id.substring(0, Math.max(0, id.indexOf('-'))));
        } catch (NumberFormatException other) {
            throw new IllegalArgumentException("This is not the id of a record", other);
        }
    }

    FencingToken fence() {
        return FencingToken.of(attempt.hold());
    }

    IdempotencyRecord.State shownState() {
        return switch (state) {
            case IN_PROGRESS -> IdempotencyRecord.State.RUNNING;
            case IN_DOUBT -> IdempotencyRecord.State.IN_DOUBT;
            case RELEASED, RELEASED_BY_COMMIT -> IdempotencyRecord.State.FREE;
            case SUCCEEDED ->
                retentionLeft.toMillis() > 0 ? IdempotencyRecord.State.SUCCEEDED : IdempotencyRecord.State.FREE;
        };
    }

    /**
     * What operators see.
     *
     * @param definition its operation, if this node knows it
     */
    IdempotencyRecord shown(Optional<Definition> definition, boolean showsKeys) {
        Map<String, String> childKeys = new LinkedHashMap<>();
        definition
                .map(Definition::childKeys)
                .orElse(List.of())
                .forEach(name -> childKeys.put(name, attempt.childKey(name)));
        // A token itself is never stored, only its random number, which tells an operator nothing.
        boolean isToken =
                definition.filter(known -> known.type() == KeyType.TOKEN).isPresent();
        return new IdempotencyRecord(
                id(),
                attempt.operation(),
                attempt.tenant(),
                shownState(),
                since,
                fence().attempt(),
                state == State.IN_PROGRESS ? Optional.of(heldUntil) : Optional.empty(),
                attempt.timesAsked(),
                note,
                exception.filter(
                        type -> shownState() == IdempotencyRecord.State.SUCCEEDED && isFailure(type, definition)),
                showsKeys && !isToken ? KeyText.of(attempt.origin().key()) : Optional.empty(),
                childKeys,
                shownState() == IdempotencyRecord.State.SUCCEEDED ? Optional.of(expiresAt) : Optional.empty());
    }

    InDoubtRecord inDoubt() {
        if (state != State.IN_DOUBT) {
            throw new IllegalStateException("The call is not in doubt, but " + shownState());
        }
        return attempt;
    }

    /** What is left of its outcome when it is erased. A call that threw must not look like a success afterwards. */
    Optional<Bytes> erasedOutcome() {
        OutcomeKind kind = exception.isPresent() ? OutcomeKind.FAILURE : OutcomeKind.GONE;
        return state == State.SUCCEEDED ? Optional.of(kind.withoutContent()) : Optional.empty();
    }
}
