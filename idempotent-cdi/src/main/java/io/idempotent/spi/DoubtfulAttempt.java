// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Describes an attempt whose outcome is unknown, so that a {@link Reconciler} can find out whether it took effect. All
 * times come from the store's clock. Immutable.
 */
public interface DoubtfulAttempt {

    /**
     * Returns the name of the attempt's operation.
     *
     * @return the operation's name
     */
    String operation();

    /**
     * Returns the tenant that the attempt ran for.
     *
     * @return the tenant's name; empty if there are no tenants
     */
    Optional<String> tenant();

    /**
     * Returns the parts of the key as text, for people to read. The text is cut at 255 characters, and omits characters
     * that a database cannot store.
     *
     * @return the text; for a one-time token, only the token's number
     * @throws IllegalStateException if the key was not stored, because {@code idempotent.records.store-keys} is false.
     *     The call then stays in doubt, so use {@link #childKey(String)} instead
     */
    String key();

    /**
     * Returns the key that {@code IdempotencyContext.childKey} gave to the attempt. Use it to look up the attempt's
     * request in the remote system.
     *
     * @param name the name that the method passed to {@code childKey}
     * @return 32 hexadecimal digits
     */
    String childKey(String name);

    /**
     * Returns the id that distinguishes this attempt from other attempts with the same key.
     *
     * @return the attempt's owner id
     */
    Owner owner();

    /**
     * Returns the attempt's fencing token, by which a remote system can distinguish this attempt from later attempts.
     *
     * @return the number; empty for volatile stores
     */
    OptionalLong fence();

    /**
     * Returns when the attempt reserved its key.
     *
     * @return the time, by the store's clock
     */
    Instant reservedAt();

    /**
     * Returns when the attempt was marked as in doubt.
     *
     * @return the time, by the store's clock
     */
    Instant inDoubtSince();

    /**
     * Returns why the attempt is in doubt.
     *
     * @return the reason
     */
    Doubt reason();

    /**
     * Returns how often the reconciler has been asked about this attempt, including the current call.
     *
     * @return at least 1
     */
    int timesAsked();
}
