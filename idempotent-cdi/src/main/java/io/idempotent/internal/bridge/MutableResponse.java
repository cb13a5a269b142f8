// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.function.Supplier;

/**
 * The response to a method's result that can still change while the transaction commits. For example, JPA assigns ids,
 * versions and timestamps to entities when it flushes them.
 */
public interface MutableResponse {
    /** Describes what has happened to a result since it was stored. */
    enum Change {
        NONE,

        /** The result gives another response. */
        RESPONSE,

        /** A field has changed, but the result must not be serialized during the commit. */
        UNREADABLE
    }

    /** Returns a check whether the result has come to give another response. It must be called after the result is stored. */
    Supplier<Change> watchForChange();

    /** Makes duplicates wait for the response that is sent. It must be called before the result is stored. */
    void awaitSentResponse();
}
