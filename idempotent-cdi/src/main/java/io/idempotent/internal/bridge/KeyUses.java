// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.idempotent.spi.Digest;
import io.idempotent.spi.Fingerprint;

/** Remembers the calls that one request has made with its key. Thread-safe. */
public final class KeyUses {
    private final Map<Digest, Use> uses = new ConcurrentHashMap<>();

    /** A call that has run or has been replayed. */
    public interface Use {
        /** Returns whether a later call with these arguments would be further work, and no retry of this call. */
        boolean excludes(Fingerprint arguments);
    }

    /** Notes a call that runs. Its key was free, so no earlier use counts any more. */
    public void addRun(Digest call, Use use) {
        uses.put(call, use);
    }

    /** Notes a call that is replayed. Returns false, and notes nothing, if an earlier use excludes it. */
    public boolean addReplay(Digest call, Fingerprint arguments, Use use) {
        return use.equals(uses.merge(call, use, (earlier, later) -> earlier.excludes(arguments) ? earlier : later));
    }

    /** Returns whether an earlier use excludes a call. */
    public boolean excludes(Digest call, Fingerprint arguments) {
        Use earlier = uses.get(call);
        return earlier != null && earlier.excludes(arguments);
    }
}
