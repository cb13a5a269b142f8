// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

/**
 * The response to a method's result that can still change while the transaction commits. For example, JPA assigns ids,
 * versions and timestamps to entities when it flushes them.
 */
public interface MutableResponse {
    /** Serializes the result again, and returns whether that gives another response than the stored one. */
    boolean hasChanged();

    /** Makes duplicates wait for the response that is sent. It must be called before the result is stored. */
    void awaitSentResponse();
}
