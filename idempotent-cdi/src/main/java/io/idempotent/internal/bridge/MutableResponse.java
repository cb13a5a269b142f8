// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.List;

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

    /** The state of the result's fields at the time at which it was stored. */
    interface Snapshot {
        /** Returns whether a field has changed since. This method calls no getter. */
        boolean hasChanged();

        /** Returns the objects of EclipseLink that the result holds, such as its lazy relations. */
        List<?> findObjectsOfEclipseLink();

        /**
         * Serializes the changed result again, if that is safe, and compares it with the stored response.
         *
         * @param isFlushBlocked whether EclipseLink cannot flush again if a getter runs a query
         */
        Change compare(boolean isFlushBlocked);
    }

    /** Returns the response's entity and the objects in it. This method calls no getter. */
    List<?> listParts();

    /** Returns whether a getter or serializer reads state, such as a thread-local, that may be gone during the commit. */
    boolean isWrittenWithState();

    /** Remembers the state of the result. It must be called after the result is stored. */
    Snapshot takeSnapshot();

    /** Makes duplicates wait for the response that is sent. It must be called before the result is stored. */
    void awaitSentResponse();
}
