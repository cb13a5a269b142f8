// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import io.idempotent.StoreUnavailableException;
import io.idempotent.internal.protocol.store.SecretRecords;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.value.key.CanonicalValue;
import io.idempotent.internal.value.key.DigestEncoder;
import io.idempotent.spi.Acquisition;
import io.idempotent.spi.Bytes;
import io.idempotent.spi.Completion;
import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;
import io.idempotent.spi.Hold;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.Owner;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.Transition;

/**
 * Creates secrets that all nodes share. Each secret is stored as the outcome of an idempotent call: the first node
 * creates it, and all others read it. So a secret needs neither a table nor a lock of its own.
 */
public final class Secrets {
    private static final int LENGTH = 32;
    private static final Duration LEASE = Duration.ofSeconds(2);
    private static final Duration RETENTION = Duration.ofDays(3650);
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int TRIES = 60;

    private final IdempotencyStore store;
    private final Consumer<Duration> pause;
    private final SecureRandom random = new SecureRandom();

    /**
     * Creates an instance for a store.
     *
     * @param store the store that holds the secrets
     * @param pause sleeps while another node creates a secret
     */
    Secrets(IdempotencyStore store, Consumer<Duration> pause) {
        this.store = store;
        this.pause = pause;
    }

    /**
     * Returns the secret with the given name, and creates it if no node has done so.
     *
     * @param name the name of the secret
     * @return the same bytes on every node
     */
    public Bytes secret(String name) {
        for (int i = 0; i < TRIES; i++) {
            Optional<Bytes> secret = readOrCreate(store.acquire(reservation(name)));
            if (secret.isPresent()) {
                return secret.get();
            }
            passTime();
        }
        throw unavailable(new TimeoutException("Another node holds it"));
    }

    private Reservation reservation(String name) {
        Digest digest = DigestEncoder.digest(
                Optional.empty(), Optional.empty(), SecretRecords.OPERATION, List.of(CanonicalValue.text(name)));
        return new Reservation(
                digest,
                Fingerprint.NONE,
                Owner.fresh(),
                LEASE,
                RETENTION,
                new Reservation.Origin(Optional.empty(), SecretRecords.OPERATION, name));
    }

    private Optional<Bytes> readOrCreate(Acquisition reply) {
        if (reply instanceof Acquisition.Succeeded known) {
            return Optional.of(known.outcome());
        }
        if (reply instanceof Acquisition.Acquired acquired) {
            return createAndStore(acquired.hold());
        }
        if (reply instanceof Acquisition.Refused rejected) {
            throw unavailable(rejected.cause()
                    .orElseGet(() -> new IllegalStateException(rejected.why().id())));
        }
        return Optional.empty();
    }

    /**
     * Generates and stores a new secret. Returns empty unless the store confirms the write, because other nodes might
     * not get an unconfirmed secret. The caller then asks the store again.
     */
    private Optional<Bytes> createAndStore(Hold hold) {
        byte[] secret = new byte[LENGTH];
        random.nextBytes(secret);
        Bytes content = Bytes.of(secret);
        if (!store.completesInTransaction()) {
            Warnings.log(new Problem(
                    Message.SECRET_WITHOUT_DATABASE,
                    "idempotent.http.token.keys",
                    "A secret was created and is stored without a database: if the store loses it, all tokens that it"
                            + " signed become invalid. Set idempotent.http.token.keys, or idempotent.datasource."
                            + " That invalidates the issued tokens, too, so follow"
                            + " docs/operations/security.md#token-signing-keys. A client whose token is rejected can"
                            + " order twice."));
        }
        Completion completion = Completion.keep(content, RETENTION, Optional.empty());
        return store.completeApart(hold, completion) == Transition.APPLIED ? Optional.of(content) : Optional.empty();
    }

    private void passTime() {
        pause.accept(PAUSE);
        if (Thread.currentThread().isInterrupted()) {
            throw unavailable(new InterruptedException());
        }
    }

    private static StoreUnavailableException unavailable(Throwable cause) {
        return new StoreUnavailableException(SecretRecords.OPERATION, Duration.ofSeconds(1), cause);
    }
}
