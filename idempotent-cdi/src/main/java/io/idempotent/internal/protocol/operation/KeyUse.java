// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

import java.util.Optional;

import io.idempotent.internal.bridge.KeyUses;

/**
 * Describes how a call uses the key of the HTTP request that makes it.
 *
 * @param ofRequest the other calls that this request has made with its key
 * @param onReplay tells the request that the call is replayed
 */
public record KeyUse(Optional<KeyUses> ofRequest, Runnable onReplay) {
    /** The call's key does not come from a request, or belongs to the resource method. */
    public static final KeyUse NONE = new KeyUse(Optional.empty(), () -> {});
}
