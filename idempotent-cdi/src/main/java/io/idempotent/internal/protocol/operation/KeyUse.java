// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.protocol.operation;

/**
 * Describes how a call uses the key of the HTTP request that makes it.
 *
 * @param isRepeated whether that request has made the call before, so that a replay would lose the second call's work
 * @param onReplay tells the request that the call is replayed
 */
public record KeyUse(boolean isRepeated, Runnable onReplay) {
    /** The call's key does not come from a request, or belongs to the resource method. */
    public static final KeyUse NONE = new KeyUse(false, () -> {});
}
