// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.request;

/**
 * Signals a request body that must not reach the application's message body readers. The client gets a 400 response.
 */
public final class MalformedBodyException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String detail;

    MalformedBodyException(String detail) {
        super(detail, null, false, false);
        this.detail = detail;
    }

    /** Returns the text for the {@code detail} field of the problem document that the client gets. */
    public String detail() {
        return detail;
    }
}
