// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.replay;

/**
 * Decides what is stored of a request, and who gets it. It is a pure function; {@link Exchange} supplies the facts and
 * carries out the decisions.
 *
 * @param isStrict the setting {@code idempotent.http.strict-replay}
 * @param storesResults whether the operation stores the method's result, which the runtime writes anew for each caller
 * @param sharesKeys whether the key comes from the arguments, so that several callers can send it
 */
record ReplayPolicy(boolean isStrict, boolean storesResults, boolean sharesKeys) {
    /** What lies between the method's outcome and the client. */
    enum Filtering {
        /** Every provider hides the same again in a replay. */
        REPEATABLE,
        /** A provider may depend on the method, which does not run for a replay. */
        OPAQUE,
        /** A provider is known to depend on it. */
        DEPENDS_ON_METHOD
    }

    /** What a record gets. */
    enum Storage {
        /** The commit stores the outcome, and a replay filters it again. */
        OUTCOME,
        /** The sent response follows the outcome, which then serves only those who cannot have that response. */
        OUTCOME_THEN_RESPONSE,
        /** Only the sent response is stored. */
        RESPONSE
    }

    /** Who gets the sent response. */
    enum Audience {
        /** Whoever has the key gets it. */
        EVERYONE,
        /** The same principal gets it, and all anonymous callers count as one. */
        PRINCIPAL,
        /** The same principal gets it, and anonymous callers are told apart by their headers. */
        CLIENT
    }

    /** What a duplicate finds. */
    enum Found {
        /** This caller is in the audience of the stored response. */
        RESPONSE,
        /** The response was sent to another caller. */
        FOREIGN_RESPONSE,
        /** There is only an outcome, and all its providers are repeatable. */
        REPEATABLE_OUTCOME,
        /** There is only an outcome, and it has an opaque provider. */
        OPAQUE_OUTCOME
    }

    /** What a duplicate gets. */
    enum Reply {
        STORED_RESPONSE,
        /** The outcome passes the providers again. It is gone if it was not stored. */
        FILTERED_OUTCOME,
        GONE,
        FORBIDDEN
    }

    Storage storage(Filtering filtering) {
        return switch (filtering) {
            case REPEATABLE -> Storage.OUTCOME;
            case OPAQUE -> isStrict ? Storage.RESPONSE : Storage.OUTCOME_THEN_RESPONSE;
            case DEPENDS_ON_METHOD -> Storage.RESPONSE;
        };
    }

    Audience audience(Storage storage) {
        if (!sharesKeys || storage == Storage.OUTCOME || (!isStrict && !storesResults)) {
            return Audience.EVERYONE;
        }
        // Release 1.0.0 gave such a response to every anonymous retry.
        return !isStrict && storage == Storage.RESPONSE ? Audience.PRINCIPAL : Audience.CLIENT;
    }

    Reply reply(boolean isAuthorized, Found found) {
        if (!isAuthorized) {
            return Reply.FORBIDDEN;
        }
        return switch (found) {
            case RESPONSE -> Reply.STORED_RESPONSE;
            case REPEATABLE_OUTCOME -> Reply.FILTERED_OUTCOME;
            case OPAQUE_OUTCOME -> isStrict ? Reply.GONE : Reply.FILTERED_OUTCOME;
            case FOREIGN_RESPONSE -> isStrict || !storesResults ? Reply.GONE : Reply.FILTERED_OUTCOME;
        };
    }
}
