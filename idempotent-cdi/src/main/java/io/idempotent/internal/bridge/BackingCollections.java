// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.util.Optional;

import io.idempotent.internal.support.types.CollectionViews;

/** Lets the HTTP module look behind a view of a collection, without loading a lazy relation. */
public final class BackingCollections {
    private BackingCollections() {}

    /** Returns the collection or map that a view shows, unless the object is no view, or shows one of the JDK's own. */
    public static Optional<Object> find(Object container) {
        return CollectionViews.findBacking(container);
    }
}
