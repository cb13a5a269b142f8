// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

import java.util.Optional;

/**
 * What a method's transaction stores of its response. {@link StorageRule} chooses the case, and the table in
 * {@code docs/reference/replays.md} has a row for each.
 */
sealed interface Storage {
    /** Returns the response that the commit stores. */
    Optional<StoredResponse> stored();

    /** Returns whether duplicates must wait until the response that was sent is stored, too. */
    boolean awaitsResponse();

    /** No provider follows the commit. It stores the bytes of the runtime's writer, and the client gets those. */
    record Written(StoredResponse response) implements Storage {
        @Override
        public Optional<StoredResponse> stored() {
            return Optional.of(response);
        }

        @Override
        public boolean awaitsResponse() {
            return false;
        }
    }

    /**
     * All providers are declared, and a replay passes them again.
     *
     * @param stored the response before the providers; empty if the record has the method's exception or its return
     */
    record Draft(Optional<StoredResponse> stored) implements Storage {
        @Override
        public boolean awaitsResponse() {
            return false;
        }
    }

    /** A provider is undeclared, but the method has returned only a status, which a retry gets after a crash. */
    record Status(StoredResponse response) implements Storage {
        @Override
        public Optional<StoredResponse> stored() {
            return Optional.of(response);
        }

        @Override
        public boolean awaitsResponse() {
            return true;
        }
    }

    /** The commit stores only that the call is done, because the response cannot be known or rebuilt. */
    record Done() implements Storage {
        @Override
        public Optional<StoredResponse> stored() {
            return Optional.empty();
        }

        @Override
        public boolean awaitsResponse() {
            return true;
        }
    }
}
