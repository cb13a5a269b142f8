// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

/**
 * Decides what is stored of a request, and what a duplicate gets. It is a pure function: {@link FirstRequest} and
 * {@link Duplicate} supply the facts and carry out the decisions.
 *
 * @param isExact the setting {@code idempotent.http.exact-replay}
 * @param isStrict the setting {@code idempotent.http.strict-replay}
 * @param storesResults whether the operation stores the method's result, which the runtime writes anew for each caller
 * @param keys who can send the request's key
 */
record ReplayPolicy(boolean isExact, boolean isStrict, boolean storesResults, Keys keys) {
    /** Says who can send the key of a request. */
    enum Keys {
        /** The key is in a header, and belongs to one authenticated caller. */
        OF_CALLER,
        /** The key is in a header, and all anonymous callers have the same keys. */
        OF_ANONYMOUS_CALLERS,
        /** The key comes from the method's arguments, so any caller can send it. */
        SHARED
    }

    /** Says what the analysis expects of the code between the method's outcome and the client. */
    enum Filtering {
        /** The outcome is null or a bare status, so it has nothing that could be hidden. */
        NOTHING_TO_HIDE,
        /** Every provider seems to hide the same data again in a replay. */
        REPEATABLE,
        /** A provider may depend on the method, which does not run for a replay. */
        OPAQUE,
        /** A provider is known to depend on the method, or the result cannot be restored. */
        DEPENDS_ON_METHOD
    }

    /** Says whether the application has code in some place. This is a fact, and needs no analysis. */
    enum Code {
        NONE,
        /** All of that code is declared with {@code @RepeatableProvider}. */
        DECLARED,
        UNDECLARED
    }

    /**
     * Describes the code between the outcome of one request and its client.
     *
     * @param providers the filters, interceptors, writers and exception mappers
     * @param entity the getters of the entity, and the serializers that its annotations name
     */
    record Route(Filtering filtering, Code providers, Code entity) {}

    /** Says what a record gets. */
    enum Storage {
        /** The commit stores the outcome, and a replay filters it again. */
        OUTCOME,
        /** The sent response follows the outcome, which then serves only those who cannot have that response. */
        OUTCOME_THEN_RESPONSE,
        /** The sent response follows the outcome, which only serves to compare a rebuilt response with the sent one. */
        RESTRICTED_OUTCOME_THEN_RESPONSE,
        /** Only the sent response is stored. */
        RESPONSE
    }

    /** Says how well a replay can be built from what the commit has stored. */
    enum Draft {
        /** Every node can build the response from it. */
        COMPLETE,
        /** The filters need the entity as an object, and a node that has not run the method may not find its class. */
        NEEDS_CLASS,
        /** The entity cannot be written before it is sent. */
        MISSING
    }

    /** Says when one more statement stores the sent response. */
    enum Amendment {
        NEVER,
        IF_DIFFERENT,
        /** Duplicates wait for that statement. */
        ALWAYS
    }

    /** Says who gets the sent response. */
    enum Audience {
        /** Whoever has the key gets it. */
        EVERYONE,
        /** The same principal gets it, and all anonymous callers count as one. */
        PRINCIPAL,
        /** The same principal gets it, and anonymous callers are told apart by some of their headers. */
        CLIENT,
        /** The same principal gets it, or an anonymous request with the same URL and headers. See {@link BoundResponse}. */
        CALLER
    }

    /** Says when a caller outside {@link Audience#CALLER} gets a rebuilt response. */
    enum Rebuild {
        /** Everything is declared repeatable. */
        ALWAYS,
        /** The providers are declared, so it is enough that the entity is written as it was for the first caller. */
        IF_ENTITY_IS_EQUAL,
        /** The rebuilt response must equal the sent one. */
        IF_RESPONSE_IS_EQUAL
    }

    /** Says what a duplicate finds in its record. */
    enum Found {
        /** This caller is in the audience of the stored response. */
        RESPONSE,
        /** The response was sent to another caller, without exact replay. */
        FOREIGN_RESPONSE,
        /** There is an outcome whose providers are all repeatable. */
        REPEATABLE_OUTCOME,
        /** There is only an outcome, and it has an opaque provider. */
        OPAQUE_OUTCOME,
        /** The response was sent to another caller, and one can be rebuilt to compare it with. */
        COMPARABLE_OUTCOME,
        /** The response was sent to another caller, and none can be rebuilt. */
        NO_OUTCOME
    }

    /** Says what a duplicate gets. */
    enum Reply {
        STORED_RESPONSE,
        /** The outcome passes the providers again. */
        FILTERED_OUTCOME,
        /** The outcome passes the providers again, and the response is sent only if it equals the stored one. */
        COMPARED_OUTCOME,
        GONE,
        FORBIDDEN
    }

    boolean sharesKeys() {
        return keys == Keys.SHARED;
    }

    Storage storage(Route route) {
        // A response is rendered once, at the commit, but a stored result passes its getters in every replay.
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
        if (isExact && draft != Draft.COMPLETE) {
            return Amendment.ALWAYS;
        }
        boolean isAllDeclared = route.providers() == Code.DECLARED && route.entity() != Code.UNDECLARED;
        return isExact && isAllDeclared ? Amendment.NEVER : Amendment.IF_DIFFERENT;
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
        // Release 1.0.0 gave such a response to every anonymous retry.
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

    /** Under a key in a header, the getters count as a part of the method, whose response belongs to whoever has the key. */
    private boolean entityMayDiffer(Route route) {
        return sharesKeys() && route.entity() == Code.UNDECLARED;
    }

    /** The record decides, and not {@link #isExact}: nodes with and without that setting can share a store. */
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
