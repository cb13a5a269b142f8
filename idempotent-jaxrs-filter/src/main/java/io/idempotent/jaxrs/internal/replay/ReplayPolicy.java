// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

/**
 * Decides what is stored for a request, and what a duplicate gets. The goal is that a replay does not reveal data that
 * the application's providers hide from the client. This record does no I/O: {@link FirstRequest} and {@link Duplicate}
 * supply the facts and carry out the decisions. The package documentation defines the terms.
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
        /**
         * The key is in a header, and the caller is anonymous. Any other anonymous caller who sends that key reaches
         * the same record.
         */
        OF_ANONYMOUS_CALLERS,
        /** The key comes from the method's arguments, so any caller can send it. */
        SHARED
    }

    /**
     * Describes whether the application's JAX-RS providers would hide the same response data from the client in a
     * replay as in the first response. They might not, because the resource method does not run for a replay. The value
     * comes from an analysis of their code.
     */
    enum Filtering {
        /**
         * The method's result is null, or a response with only a status. It has no data that a filter could hide from
         * the client.
         */
        NOTHING_TO_HIDE,
        /** Every provider seems to hide the same response data from the client in a replay as in the first response. */
        REPEATABLE,
        /**
         * A provider may read state that the resource method sets. The method does not run for a replay, so the
         * provider might then reveal data that it hid the first time.
         */
        OPAQUE,
        /**
         * Only the response that was sent can be replayed. Either a provider is known to need state that the resource
         * method sets, or the method's result could not be deserialized again.
         */
        DEPENDS_ON_METHOD
    }

    /**
     * Describes whether application code, in the providers or in the entity's class, takes part in writing a response.
     * It also tells whether that code is declared with {@code @RepeatableProvider}, a promise that the code behaves the
     * same in a replay. Unlike {@link Filtering}, this needs no analysis of class files.
     */
    enum Code {
        NONE,
        /**
         * Application code takes part in writing the response, and all of it is declared to behave the same in a
         * replay, for example with {@code @RepeatableProvider}.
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
        /**
         * The method's transaction stores only the method's result or exception. A replay passes it through the
         * application's filters and writers again.
         */
        OUTCOME,
        /**
         * The method's transaction stores the method's result or exception, and the response that was sent is stored
         * after the commit. The result or exception is then used only for callers who may not get the sent response.
         */
        OUTCOME_THEN_RESPONSE,
        /**
         * The method's transaction stores the method's result or exception, and the response that was sent is stored
         * after the commit. The result or exception is never replayed unchecked. It only serves to rebuild the response
         * for another caller, who gets that response if it equals the sent one.
         */
        RESTRICTED_OUTCOME_THEN_RESPONSE,
        /** Only the sent response is stored. */
        RESPONSE
    }

    /**
     * Describes whether a replay can be built from the draft. The draft is the method's response before any filter has
     * changed it, and is stored in the method's transaction.
     */
    enum Draft {
        /** Every node can build a replay from the unfiltered response that was stored with the commit. */
        COMPLETE,
        /**
         * The unfiltered response is stored without its entity's class. The filters seem not to look at that class, so
         * a replay may give them the parsed JSON instead of the original object.
         */
        UNTYPED,
        /**
         * The filters of a replay need the stored body deserialized into the entity's class. A node that has not run
         * the method may not find that class.
         */
        NEEDS_CLASS,
        /**
         * No response is stored with the commit, because the entity can only be serialized while the response is sent.
         */
        MISSING
    }

    /**
     * Describes in which cases the record is updated after the commit, to store the response as it was sent to the
     * client.
     */
    enum Amendment {
        NEVER,
        IF_DIFFERENT,
        /** The sent response is always stored, and duplicates wait until it is. */
        ALWAYS
    }

    /** Describes which callers get a replay of the response exactly as it was sent. */
    enum Audience {
        /** Every caller who sends the key gets the response exactly as it was sent to the first caller. */
        EVERYONE,
        /**
         * The response that was sent is replayed only to the principal who first got it. All anonymous callers count as
         * one principal.
         */
        PRINCIPAL,
        /**
         * The response that was sent is replayed only to the principal who first got it. Anonymous callers are told
         * apart by their query and by the headers that do not change between retries.
         */
        CLIENT,
        /**
         * The response that was sent is replayed only to the principal who first got it, or to an anonymous request
         * with the same URL and headers. Other callers may get a response that is rebuilt for them; see
         * {@link BoundResponse}.
         */
        CALLER
    }

    /** Describes when a caller other than the first gets a response that is rebuilt from the stored outcome. */
    enum Rebuild {
        /**
         * A caller other than the first always gets a rebuilt response. That is safe because all application code that
         * can change the response is declared to behave the same in a replay.
         */
        ALWAYS,
        /**
         * A caller other than the first gets a rebuilt response only if the entity serializes to the same bytes as for
         * the first caller. This applies if the entity's class, unlike the providers, is not declared with
         * {@code @RepeatableProvider}.
         */
        IF_ENTITY_IS_EQUAL,
        /**
         * A caller other than the first gets a rebuilt response only if it equals the response that the first caller
         * got.
         */
        IF_RESPONSE_IS_EQUAL
    }

    /** Describes what the stored record offers to the caller of a duplicate. */
    enum Found {
        /** The record has a response that this caller may get as it is. */
        RESPONSE,
        /**
         * The record has a response that was sent to another caller, and that this caller may not get. It was stored
         * without {@code idempotent.http.exact-replay}, so it is not used to check a rebuilt response.
         */
        FOREIGN_RESPONSE,
        /**
         * The record has the method's result or exception. It is safe to replay, because the providers are expected to
         * hide the same data from the client as the first time.
         */
        REPEATABLE_OUTCOME,
        /**
         * The record has only the method's result or exception. Replaying it could reveal data that a provider hid from
         * the client the first time.
         */
        OPAQUE_OUTCOME,
        /**
         * The stored response was sent to another caller. The record has enough data to rebuild a response for this
         * caller, and to check that both responses are equal.
         */
        COMPARABLE_OUTCOME,
        /**
         * The response was sent to another caller, and the record has too little to rebuild and check a new response.
         */
        NO_OUTCOME
    }

    /** Describes the response that a duplicate gets. */
    enum Reply {
        STORED_RESPONSE,
        /**
         * The duplicate gets a response that is built anew: the method's stored result or exception passes the
         * application's filters and writers again.
         */
        FILTERED_OUTCOME,
        /**
         * The method's stored result or exception passes the application's filters and writers again. The duplicate
         * gets the resulting response only if it equals the response that the first caller got.
         */
        COMPARED_OUTCOME,
        GONE,
        FORBIDDEN
    }

    boolean sharesKeys() {
        return keys == Keys.SHARED;
    }

    Storage storage(Route route) {
        // Could application code produce a different response in a replay? The entity's getters can do so only if the
        // method's result is stored, because every replay serializes that result again. A stored response is serialized
        // only once, at the commit.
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
        // For compatibility, use PRINCIPAL if only the sent response is stored and strict-replay is off. Release 1.0.0
        // replayed that response to every anonymous caller, and PRINCIPAL does so too.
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
     * Returns whether the entity's getters must be checked, because they could return other data for another caller.
     * That applies only to keys from the method's arguments. If the key is in a header, whoever has the key may get
     * what the getters returned the first time.
     */
    private boolean entityMayDiffer(Route route) {
        return sharesKeys() && route.entity() == Code.UNDECLARED;
    }

    /**
     * Decides what a duplicate gets. This depends on what the record holds, and not on this node's setting
     * {@code idempotent.http.exact-replay}. The record may come from a node on which that setting differs.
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
