// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

/**
 * The key was already used with another payload, so the caller has used one key for two different calls. The first call
 * is not affected. The second call needs its own key.
 */
public final class KeyReusedException extends IdempotencyException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param operation the operation's name
     */
    public KeyReusedException(String operation) {
        super(Refusal.KEY_REUSED, operation);
    }
}
