// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.store;

import java.time.Duration;

import io.idempotent.spi.Acquisition;

/** Has the replies that are the same for every call. */
public final class Replies {
    /** The reply for a key that is held for an unknown time, for example by another transaction. One second is a guess. */
    public static final Acquisition IN_PROGRESS = new Acquisition.InProgress(Duration.ofSeconds(1));

    private Replies() {}
}
