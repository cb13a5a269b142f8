// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

import io.idempotent.Recovery;

/**
 * The request of an attempt to lock the record of its key, as passed to {@link IdempotencyStore#acquire}.
 *
 * @param digest identifies the record
 * @param fingerprint the hash of the call's payload or request, which must be equal in every retry
 * @param owner the id of the attempt
 * @param lease how long the key stays locked without renewal, positive
 * @param retention how long a finished record is retained, positive
 * @param origin where the call comes from, for operators
 * @param recovery what happens when the lease expires. Under {@link Recovery#RECONCILE} the record is marked as in
 *     doubt. Otherwise the next attempt takes the record over. Volatile stores ignore this component
 * @param usableUntil the deadline for reserving the key; empty if the key does not expire. A database checks it against
 *     its own clock. For other stores, the node checks its own clock after the store's reply. A finished record is
 *     retained beyond the deadline
 * @param commitsAsync whether a database may reply before the reservation is on its disk. The reservation must be on
 *     the disk once a renewal is confirmed or the completion has committed
 * @param fingerprintByName a second hash of the payload, which ignores the order of the payload's components and skips
 *     null components; {@link Fingerprint#NONE} for a call without a payload. For an HTTP request, it is the hash of
 *     the values in a large body, or in JSON with a byte order mark. It is empty if only equal fingerprints match, as
 *     for other HTTP requests. A store may ignore it, or use it through {@link #secondFingerprint} and {@link #matches}
 * @param alternatives further hashes of this call, with which its first try may have been stored. A store never saves
 *     them. It may ignore them, or use them through {@link #matches}
 */
public record Reservation(
        Digest digest,
        Fingerprint fingerprint,
        Owner owner,
        Duration lease,
        Duration retention,
        Origin origin,
        Recovery recovery,
        Optional<Instant> usableUntil,
        boolean commitsAsync,
        Optional<Fingerprint> fingerprintByName,
        List<Fingerprint> alternatives) {
    /**
     * Creates a reservation without {@link #alternatives}.
     *
     * @param digest identifies the record
     * @param fingerprint the hash of the call's payload or request, which must be equal in every retry
     * @param owner the id of the attempt
     * @param lease how long the key stays locked without renewal, positive
     * @param retention how long a finished record is retained, positive
     * @param origin where the call comes from, for operators
     * @param recovery what happens when the lease expires
     * @param usableUntil the deadline for reserving the key
     * @param commitsAsync whether a database may reply before the reservation is on its disk
     * @param fingerprintByName a second hash of the payload
     */
    public Reservation(
            Digest digest,
            Fingerprint fingerprint,
            Owner owner,
            Duration lease,
            Duration retention,
            Origin origin,
            Recovery recovery,
            Optional<Instant> usableUntil,
            boolean commitsAsync,
            Optional<Fingerprint> fingerprintByName) {
        this(
                digest,
                fingerprint,
                owner,
                lease,
                retention,
                origin,
                recovery,
                usableUntil,
                commitsAsync,
                fingerprintByName,
                List.of());
    }

    /**
     * Creates a reservation that matches only records with an equal fingerprint.
     *
     * @param digest identifies the record
     * @param fingerprint the hash of the call's payload or request, which must be equal in every retry
     * @param owner the id of the attempt
     * @param lease how long the key stays locked without renewal, positive
     * @param retention how long a finished record is retained, positive
     * @param origin where the call comes from, for operators
     * @param recovery what happens when the lease expires
     * @param usableUntil the deadline for reserving the key
     * @param commitsAsync whether a database may reply before the reservation is on its disk
     */
    public Reservation(
            Digest digest,
            Fingerprint fingerprint,
            Owner owner,
            Duration lease,
            Duration retention,
            Origin origin,
            Recovery recovery,
            Optional<Instant> usableUntil,
            boolean commitsAsync) {
        this(
                digest,
                fingerprint,
                owner,
                lease,
                retention,
                origin,
                recovery,
                usableUntil,
                commitsAsync,
                Optional.empty());
    }

    /**
     * Creates a reservation that a database must write to its disk before it replies.
     *
     * @param digest identifies the record
     * @param fingerprint the hash of the call's payload or request, which must be equal in every retry
     * @param owner the id of the attempt
     * @param lease how long the key stays locked without renewal, positive
     * @param retention how long a finished record is retained, positive
     * @param origin where the call comes from, for operators
     * @param recovery what happens when the lease expires
     * @param usableUntil the deadline for reserving the key
     */
    public Reservation(
            Digest digest,
            Fingerprint fingerprint,
            Owner owner,
            Duration lease,
            Duration retention,
            Origin origin,
            Recovery recovery,
            Optional<Instant> usableUntil) {
        this(digest, fingerprint, owner, lease, retention, origin, recovery, usableUntil, false);
    }

    /**
     * Creates a reservation for a key that does not expire.
     *
     * @param digest identifies the record
     * @param fingerprint the hash of the call's payload or request, which must be equal in every retry
     * @param owner the id of the attempt
     * @param lease how long the key stays locked without renewal, positive
     * @param retention how long a finished record is retained, positive
     * @param origin where the call comes from, for operators
     * @param recovery what happens when the lease expires
     */
    public Reservation(
            Digest digest,
            Fingerprint fingerprint,
            Owner owner,
            Duration lease,
            Duration retention,
            Origin origin,
            Recovery recovery) {
        this(digest, fingerprint, owner, lease, retention, origin, recovery, Optional.empty());
    }

    /**
     * Creates a reservation that may be taken over when its lease has expired, for a key that does not expire.
     *
     * @param digest identifies the record
     * @param fingerprint the hash of the call's payload or request, which must be equal in every retry
     * @param owner the id of the attempt
     * @param lease how long the key stays locked without renewal, positive
     * @param retention how long a finished record is retained, positive
     * @param origin where the call comes from, for operators
     */
    public Reservation(
            Digest digest, Fingerprint fingerprint, Owner owner, Duration lease, Duration retention, Origin origin) {
        this(digest, fingerprint, owner, lease, retention, origin, Recovery.UNSPECIFIED);
    }

    /**
     * Returns the {@link Hold} for this reservation, for a store that has no fencing tokens.
     *
     * @return the hold
     */
    public Hold hold() {
        return new Hold(digest, fingerprint, owner, OptionalLong.empty());
    }

    /**
     * Returns the value that a store saves beside {@link #fingerprint}, and later passes to {@link #matches}.
     *
     * @return the value; empty if there is nothing to save
     */
    public Optional<Fingerprint> secondFingerprint() {
        return secondFingerprintBeside(fingerprint);
    }

    /**
     * Returns the second fingerprint that a record must have to match this call by its {@link #fingerprintByName}. The
     * value is {@link #fingerprintByName} XOR the record's fingerprint. If a node that does not write second
     * fingerprints takes the record over for another payload, the XOR ensures that the stale value no longer matches.
     *
     * @param stored the record's fingerprint
     * @return the value; empty if this call has no payload
     */
    public Optional<Fingerprint> secondFingerprintBeside(Fingerprint stored) {
        return fingerprintByName
                .filter(byName -> !byName.equals(Fingerprint.NONE))
                .map(byName -> xor(byName.value(), stored.value()));
    }

    /**
     * Returns whether this call is a retry of the call that wrote a record. That is true if their fingerprints are
     * equal. If this call has a {@link #fingerprintByName}, it is also true if either call has no payload, or if the
     * payloads' components are equal by name. Each of the {@link #alternatives} may take the place of either fingerprint.
     *
     * @param stored the record's fingerprint
     * @param storedSecond the {@link #secondFingerprint} that was saved with the record, if any
     * @return false if the key is reused for a different call
     */
    public boolean matches(Fingerprint stored, Optional<Fingerprint> storedSecond) {
        if (hasFingerprint(stored)) {
            return true;
        }
        boolean lacksPayload = stored.equals(Fingerprint.NONE) || hasFingerprint(Fingerprint.NONE);
        return (fingerprintByName.isPresent() && lacksPayload)
                || storedSecond
                        .filter(matchingSecondFingerprints(stored)::contains)
                        .isPresent();
    }

    /**
     * Returns each second fingerprint with which a record {@link #matches} this call. It serves a store that can look
     * such a value up, but cannot read it.
     *
     * @param stored the record's fingerprint
     * @return the values
     */
    public List<Fingerprint> matchingSecondFingerprints(Fingerprint stored) {
        return Stream.concat(fingerprintByName.stream(), alternatives.stream())
                .filter(hash -> !hash.equals(Fingerprint.NONE))
                .map(hash -> xor(hash.value(), stored.value()))
                .toList();
    }

    private boolean hasFingerprint(Fingerprint hash) {
        return fingerprint.equals(hash) || alternatives.contains(hash);
    }

    private static Fingerprint xor(Bytes one, Bytes other) {
        byte[] result = one.toArray();
        for (int i = 0; i < result.length; i++) {
            result[i] ^= other.byteAt(i);
        }
        return new Fingerprint(Bytes.of(result));
    }

    /**
     * Describes a call for operators. A store never uses these values to decide whether the call may run.
     *
     * @param tenant the tenant, if there are tenants
     * @param operation the operation's name
     * @param key the key parts as text of limited length
     */
    public record Origin(Optional<String> tenant, String operation, String key) {}
}
