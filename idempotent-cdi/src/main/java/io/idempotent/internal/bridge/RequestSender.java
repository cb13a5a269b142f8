// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import java.security.Principal;
import java.util.Optional;

/** Tells who has sent the current JAX-RS request. Each method is called only if an idempotent call needs its value. */
public interface RequestSender {
    /** Returns the principal of the request's security context. This can authenticate the request, and can throw. */
    Optional<Principal> principal();

    /** Returns whether {@link #principal} would still have to authenticate the request. */
    default boolean awaitsAuthentication() {
        return false;
    }

    /** Returns the header {@code Authorization}, without the password of the scheme Basic. */
    Optional<String> credential();

    /** Returns a text that is equal only for requests with the same URL, headers and client certificate. */
    String describeRequest();

    /** Returns the idempotency key in the request's headers. */
    default RequestKey key() {
        return RequestKey.NONE;
    }

    /** Returns the means to limit what the sender gets. */
    default ResponseLimit responseLimit() {
        return ResponseLimit.NONE;
    }
}
