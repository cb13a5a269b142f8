// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import java.util.List;
import java.util.Optional;

import io.idempotent.internal.protocol.Attempt;
import io.idempotent.internal.protocol.AttemptListener;

/**
 * Marks the attempt of a resource method that runs without its optional key header.
 *
 * @param keyed the idempotent call that has made this Java call, or else the attempt itself. A retry of that call runs
 *     the resource method again, which must then send the same child keys
 */
public record MissingHeader(Attempt keyed) implements AttemptListener {
    /** Returns the attempt whose key stands for the given one. That is usually the attempt itself. */
    public static Attempt keyedOf(Attempt attempt) {
        return attempt.findListener(MissingHeader.class)
                .map(MissingHeader::keyed)
                .orElse(attempt);
    }

    public static boolean marks(Attempt attempt) {
        return attempt.findListener(MissingHeader.class).isPresent();
    }

    static void follow(Attempt keyless, Optional<Attempt> enclosing) {
        keyless.followedBy(List.of(new MissingHeader(keyedOf(enclosing.orElse(keyless)))));
    }
}
