// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

/**
 * Decides what is stored of a request, and what a duplicate gets. It is a pure function: {@link FirstRequest} and
 * {@link Duplicate} supply the facts and carry out the decisions. The package documentation defines the terms.
 *
 * @param isExact the setting {@code idempotent.http.exact-replay}
 * @param isStrict the setting {@code idempotent.http.strict-replay}
 * @param storesResults whether the operation stores the method's result, which the runtime serializes again for each
 *     caller
 * @param keys which callers can send the request's key
 */
record ReplayPolicy(boolean isExact, boolean isStrict, boolean storesResults, Keys keys) {
    /** Describes which callers can send the same key and so reach the same record. */
    enum Keys {
        /** The key is in a header, and belongs to one authenticated caller. */
        OF_CALLER,
        /** The key is in a header, and all anonymous callers have the same keys. */
        OF_ANONYMOUS_CALLERS,
        /** The key comes from the method's arguments, so any caller can send it. */
        SHARED
    }

    /**
     * Describes whether the providers would hide the same data in a replay, according to the analysis of their code.
     */
    enum Filtering {
        /** The method's result is null or a response with only a status, so it has nothing that could be hidden. */
        NOTHING_TO_HIDE,
        /** Every provider seems to hide the same data again in a replay. */
        REPEATABLE,
        /** A provider may read state that the method sets, and the method does not run for a replay. */
        OPAQUE,
        /** A provider is known to depend on the method having run, or the stored result could not be read back. */
        DEPENDS_ON_METHOD
    }

    /**
     * Describes whether the providers or the entity have application code, and whether that code is declared
     * repeatable. Unlike {@link Filtering}, this needs no analysis of class files.
     */
    enum Code {
        NONE,
        /**
         * The application has such code, and all of it is declared repeatable, for example with
         * {@code @RepeatableProvider}.
         */
        DECLARED,
        UNDECLARED
    }

    /**
     * Describes the application code that a method's result or exception passes on its way to the client.
     *
     * @param providers the filters, interceptors, writers and exception mappers
     * @param entity the getters of the entity, and the serializers that its annotations name
     */
    record Route(Filtering filtering, Code providers, Code entity) {}

    /** Describes what is stored: the method's outcome (its result or exception), the sent response, or both. */
    enum Storage {
        /** The commit stores the method's outcome, and a replay passes it through the providers again. */
        OUTCOME,
        /**
         * The commit stores the method's outcome, and a later statement stores the sent response. The outcome then
         * serves only callers who may not get that response.
         */
        OUTCOME_THEN_RESPONSE,
        /**
         * The commit stores the method's outcome, and a later statement stores the sent response. The outcome is only
         * used to rebuild a response that is compared with the sent one.
         */
        RESTRICTED_OUTCOME_THEN_RESPONSE,
        /** Only the sent response is stored. */
        RESPONSE
    }

    /** Describes whether a replay can be built from the draft, the unfiltered response that the commit stores. */
    enum Draft {
        /** Every node can build a replay from the draft. */
        COMPLETE,
        /** The filters seem not to look at the entity's class, so a replay may show them the parsed JSON instead. */
        UNTYPED,
        /** The filters need the entity as an object, and a node that has not run the method may not find its class. */
        NEEDS_CLASS,
        /** There is no draft, because the entity can only be serialized while the response is sent. */
        MISSING
    }

    /** Describes when one more statement, after the commit, stores the response that was sent. */
    enum Amendment {
        NEVER,
        IF_DIFFERENT,
        /** The sent response is always stored, and duplicates wait until it is. */
        ALWAYS
    }

    /** Describes which callers get a replay of the response exactly as it was sent. */
    enum Audience {
        /** Every caller with the key gets the sent response. */
        EVERYONE,
        /** Only the same principal gets the sent response. All anonymous callers count as one principal. */
        PRINCIPAL,
        /**
         * Only the same principal gets the sent response. Anonymous callers are told apart by their query and by the
         * headers that do not change between retries.
         */
        CLIENT,
        /**
         * Only the same principal, or an anonymous request with the same URL and headers, gets the sent response. Other
         * callers may get a rebuilt response, see {@link BoundResponse}.
         */
        CALLER
    }

    /** Describes when a caller other than the first gets a response that is rebuilt from the stored outcome. */
    enum Rebuild {
        /** Another caller always gets a rebuilt response, because no undeclared application code can change it. */
        ALWAYS,
        /**
         * The providers are declared repeatable but the entity is not, so it must serialize as it did for the first
         * caller.
         */
        IF_ENTITY_IS_EQUAL,
        /** The rebuilt response must equal the sent one. */
        IF_RESPONSE_IS_EQUAL
    }

    /** Describes what the stored record offers to the caller of a duplicate. */
    enum Found {
        /** The record has a response that this caller may get as it is. */
        RESPONSE,
        /** The record has a response that was sent to another caller, and was stored without exact replay. */
        FOREIGN_RESPONSE,
        /**
         * The record has the method's outcome, and the providers are expected to hide the same data again in a replay.
         */
        REPEATABLE_OUTCOME,
        /** The record has only the method's outcome, and a provider may not hide the same data again in a replay. */
        OPAQUE_OUTCOME,
        /** The response was sent to another caller, and a new response can be rebuilt and compared with it. */
        COMPARABLE_OUTCOME,
        /**
         * The response was sent to another caller, and the record has too little to rebuild and check a new response.
         */
        NO_OUTCOME
    }

    /** Describes the response that a duplicate gets. */
    enum Reply {
        STORED_RESPONSE,
        /** The method's stored outcome passes the providers again, and the resulting response is sent. */
        FILTERED_OUTCOME,
        /**
         * The method's stored outcome passes the providers again, and the response is sent only if it equals the first
         * response.
         */
        COMPARED_OUTCOME,
        GONE,
        FORBIDDEN
    }

    boolean sharesKeys() {
        return keys == Keys.SHARED;
    }

    Storage storage(Route route) {
        // The entity's getters only matter for a stored result, which every replay serializes again. A stored response
        // is serialized once, at the commit.
        boolean canChange =
                route.providers() == Code.UNDECLARED || (storesResults && route.entity() == Code.UNDECLARED);
        Storage ifStrict =
                isExact && keys != Keys.OF_CALLER ? Storage.RESTRICTED_OUTCOME_THEN_RESPONSE : Storage.RESPONSE;
        return switch (route.filtering()) {
            case NOTHING_TO_HIDE -> Storage.OUTCOME;
            case REPEATABLE -> isExact && canChange ? Storage.OUTCOME_THEN_RESPONSE : Storage.OUTCOME;
            case OPAQUE -> isStrict ? ifStrict : Storage.OUTCOME_THEN_RESPONSE;
            case DEPENDS_ON_METHOD -> Storage.RESPONSE;
        };
    }

    Amendment amendment(Route route, Draft draft) {
        if (storage(route) != Storage.OUTCOME) {
            return Amendment.ALWAYS;
        }
        if (storesResults) {
            return Amendment.NEVER;
        }
        if (isExact && (draft == Draft.NEEDS_CLASS || draft == Draft.MISSING)) {
            return Amendment.ALWAYS;
        }
        boolean isAllDeclared = route.providers() == Code.DECLARED && route.entity() != Code.UNDECLARED;
        return isExact && isAllDeclared && draft == Draft.COMPLETE ? Amendment.NEVER : Amendment.IF_DIFFERENT;
    }

    Audience audience(Route route) {
        Storage storage = storage(route);
        if (isExact) {
            boolean isSameForAll =
                    storage == Storage.OUTCOME && route.providers() == Code.NONE && !entityMayDiffer(route);
            return keys == Keys.OF_CALLER || isSameForAll ? Audience.EVERYONE : Audience.CALLER;
        }
        if (!sharesKeys() || storage == Storage.OUTCOME || (!isStrict && !storesResults)) {
            return Audience.EVERYONE;
        }
        // Release 1.0.0 replayed such a response to every anonymous caller, and PRINCIPAL stays compatible with it.
        return !isStrict && storage == Storage.RESPONSE ? Audience.PRINCIPAL : Audience.CLIENT;
    }

    Rebuild rebuild(Route route) {
        return switch (route.filtering()) {
            case OPAQUE, DEPENDS_ON_METHOD -> Rebuild.IF_RESPONSE_IS_EQUAL;
            case NOTHING_TO_HIDE, REPEATABLE -> {
                if (route.providers() == Code.UNDECLARED) {
                    yield Rebuild.IF_RESPONSE_IS_EQUAL;
                }
                yield entityMayDiffer(route) ? Rebuild.IF_ENTITY_IS_EQUAL : Rebuild.ALWAYS;
            }
        };
    }

    /**
     * Returns whether the entity's getters could return other data for another caller. If the key is in a header, the
     * getters count as a part of the method, whose response belongs to whoever has the key.
     */
    private boolean entityMayDiffer(Route route) {
        return sharesKeys() && route.entity() == Code.UNDECLARED;
    }

    /**
     * Decides what a duplicate gets. This depends on what the record holds and not on {@link #isExact}, because nodes
     * with and without that setting can share a store.
     */
    Reply reply(boolean isAuthorized, Found found) {
        if (!isAuthorized) {
            return Reply.FORBIDDEN;
        }
        return switch (found) {
            case RESPONSE -> Reply.STORED_RESPONSE;
            case REPEATABLE_OUTCOME -> Reply.FILTERED_OUTCOME;
            case OPAQUE_OUTCOME -> isStrict ? Reply.GONE : Reply.FILTERED_OUTCOME;
            case FOREIGN_RESPONSE -> isStrict || !storesResults ? Reply.GONE : Reply.FILTERED_OUTCOME;
            case COMPARABLE_OUTCOME -> Reply.COMPARED_OUTCOME;
            case NO_OUTCOME -> Reply.GONE;
        };
    }
}
