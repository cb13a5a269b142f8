// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of the stored record of one call, as {@link IdempotencyRecords} returns it to operators. The snapshot
 * never contains a token, a payload or a result. All times come from the database's clock.
 *
 * @param id identifies the record and its version. A method of {@link IdempotencyRecords} that gets this id changes
 *     nothing if the record has changed since it was read. A reconciler's verdict <em>unknown</em> does not count as a
 *     change. The id is a string, so that a web page or a request can carry it
 * @param operation the operation's name
 * @param tenant the tenant, if there are tenants
 * @param state the state of the call
 * @param since when the record entered that state
 * @param attempts the number of attempts since the record was created
 * @param leaseUntil when the lease of a running attempt expires; empty in all other states. If this time has passed,
 *     the next call takes the key over, or the record will soon be marked as in doubt
 * @param timesAsked how often the application's reconciler was asked about the last attempt
 * @param note who decided what, and why, with one line for each decision. The operators' decisions come first, with the
 *     newest at the top, and then the reconciler's latest verdict. A retry inherits the operators' lines, which then begin
 *     with {@code earlier:}
 * @param failure the class name of the exception, if the method threw one and its transaction still committed. The
 *     state is then {@link State#SUCCEEDED}, and duplicates get the stored HTTP response or {@link Refusal#FAILED}. A
 *     call that the database committed before it had ended is {@link State#IN_DOUBT}, and has
 *     {@link TransactionLostException} here
 * @param key the key as text, if {@code idempotent.records.show-keys} is true; empty if the key is a token, was erased
 *     or was not stored
 * @param childKeys the child key for each name in {@link Idempotent#childKeys()}. Remote systems know the call by these
 *     keys
 * @param expiresAt when the record of a finished call expires, after which a call with its key runs again; empty
 *     if the record does not expire
 */
public record IdempotencyRecord(
        String id,
        String operation,
        Optional<String> tenant,
        State state,
        Instant since,
        int attempts,
        Optional<Instant> leaseUntil,
        int timesAsked,
        Optional<String> note,
        Optional<String> failure,
        Optional<String> key,
        Map<String, String> childKeys,
        Optional<Instant> expiresAt) {

    /**
     * Creates a record. The map of child keys is copied, and keeps its order.
     *
     * @param id identifies the record and its version
     * @param operation the operation's name
     * @param tenant the tenant, if there are tenants
     * @param state the state of the call
     * @param since when the record entered that state
     * @param attempts the number of attempts
     * @param leaseUntil when the lease of a running attempt expires
     * @param timesAsked how often the reconciler was asked
     * @param note what the reconciler found or an operator decided
     * @param failure the class name of the exception, if the transaction committed despite it
     * @param key the key as text
     * @param childKeys the child keys by their names
     * @param expiresAt when the record of a finished call expires
     */
    public IdempotencyRecord {
        childKeys = Collections.unmodifiableMap(new LinkedHashMap<>(childKeys));
    }

    /**
     * Creates a record without an expiry.
     *
     * @param id identifies the record and its version
     * @param operation the operation's name
     * @param tenant the tenant, if there are tenants
     * @param state the state of the call
     * @param since when the record entered that state
     * @param attempts the number of attempts
     * @param leaseUntil when the lease of a running attempt expires
     * @param timesAsked how often the reconciler was asked
     * @param note what the reconciler found or an operator decided
     * @param failure the class name of the exception, if the transaction committed despite it
     * @param key the key as text
     * @param childKeys the child keys by their names
     */
    public IdempotencyRecord(
            String id,
            String operation,
            Optional<String> tenant,
            State state,
            Instant since,
            int attempts,
            Optional<Instant> leaseUntil,
            int timesAsked,
            Optional<String> note,
            Optional<String> failure,
            Optional<String> key,
            Map<String, String> childKeys) {
        this(
                id,
                operation,
                tenant,
                state,
                since,
                attempts,
                leaseUntil,
                timesAsked,
                note,
                failure,
                key,
                childKeys,
                Optional.empty());
    }

    /**
     * Creates a record without a failure, a key or child keys.
     *
     * @param id identifies the record and its version
     * @param operation the operation's name
     * @param tenant the tenant, if there are tenants
     * @param state the state of the call
     * @param since when the record entered that state
     * @param attempts the number of attempts
     * @param leaseUntil when the lease of a running attempt expires
     * @param timesAsked how often the reconciler was asked
     * @param note what the reconciler found or an operator decided
     */
    public IdempotencyRecord(
            String id,
            String operation,
            Optional<String> tenant,
            State state,
            Instant since,
            int attempts,
            Optional<Instant> leaseUntil,
            int timesAsked,
            Optional<String> note) {
        this(
                id,
                operation,
                tenant,
                state,
                since,
                attempts,
                leaseUntil,
                timesAsked,
                note,
                Optional.empty(),
                Optional.empty(),
                Map.of());
    }

    /**
     * Returns the datasource that holds this record, if operations name their own. The name is a part of the id.
     *
     * @return the name as in {@link IdempotencyDatasource}; empty if the record is in {@code idempotent.datasource}
     * @since 1.2.0
     */
    public Optional<String> datasource() {
        int separator = id.indexOf("~~");
        return separator < 0
                ? Optional.empty()
                : Optional.of(
                        new String(Base64.getUrlDecoder().decode(id.substring(separator + 2)), StandardCharsets.UTF_8));
    }

    /** Returns a description that omits the key and the child keys, because the string may be logged. */
    @Override
    public String toString() {
        return "IdempotencyRecord[id=" + id + ", operation=" + operation + ", tenant=" + tenant + ", state=" + state
                + ", since=" + since + ", attempts=" + attempts + ", leaseUntil=" + leaseUntil + ", timesAsked="
                + timesAsked + ", note=" + note.map(lines -> lines.replace('\n', ' ')) + ", failure=" + failure + "]";
    }

    /** The states of a call's record. */
    public enum State {
        /** An attempt is running, or has died without a recorded outcome. */
        RUNNING,
        /** The call has finished. Duplicates get the stored result or are rejected, and do not run the method. */
        SUCCEEDED,
        /** An attempt started, and it is unknown whether it took effect. Duplicates are rejected. */
        IN_DOUBT,
        /** The key is released, so the next call with this key runs the method. */
        FREE
    }
}
