// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/** Where the key of an {@link Idempotent} method comes from. */
public enum KeyType {
    /** From the method's arguments. */
    PARAM,

    /**
     * From the request header {@code Idempotency-Key}, chosen by the client. For JAX-RS resource methods, with the HTTP
     * module on the class path. The key is scoped to the tenant, the authenticated caller and the operation.
     */
    HEADER,

    /**
     * As {@link #HEADER}, for an API whose clients do not all send a key yet: a request without one runs without
     * deduplication, and fires an {@link IdempotencyEvent} that reports it. So does a call from Java code.
     */
    OPTIONAL_HEADER,

    /**
     * From the same header, which carries a one-time token that this application issued. One token runs one operation
     * once. For JAX-RS resource methods, with the HTTP module on the class path.
     */
    TOKEN,

    /**
     * As {@link #PARAM}, for senders that do not always supply a key. If a required part is null or blank, the call runs without
     * deduplication and fires {@link IdempotencyEvent.Outcome#UNGUARDED}. A part that is malformed or cannot be read still rejects
     * the call.
     *
     * <p>Such a call follows the operation's transaction rules, and has an {@link IdempotencyContext}. Its child keys are random, and
     * it has no fencing token. Nothing is stored, so it is never in doubt and never reconciled.
     */
    OPTIONAL_PARAM;

    /**
     * Whether the key comes from the method's arguments.
     *
     * @return true for {@link #PARAM} and {@link #OPTIONAL_PARAM}
     */
    public boolean isFromArguments() {
        return this == PARAM || this == OPTIONAL_PARAM;
    }
}
