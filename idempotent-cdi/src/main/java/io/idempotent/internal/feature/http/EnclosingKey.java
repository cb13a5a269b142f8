// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.List;

import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.AttemptListener;

/**
 * Links the Java call of a resource method, which has no key, to the call that has made it. A retry of that call runs
 * the resource method again, which must then send the same child keys.
 */
public record EnclosingKey(Attempt enclosing) implements AttemptListener {

    /** Returns the attempt whose key stands for the given one. That is usually the attempt itself. */
    public static Attempt of(Attempt attempt) {
        return attempt.findListener(EnclosingKey.class)
                .map(EnclosingKey::enclosing)
                .orElse(attempt);
    }

    static void link(Attempt keyless, Attempt enclosing) {
        keyless.followedBy(List.of(new EnclosingKey(of(enclosing))));
    }
}
