// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import org.jspecify.annotations.Nullable;

/** Fails an assertion that cannot find out whether a call is safe. */
final class UntestableCallError extends AssertionError {
    private static final long serialVersionUID = 1L;

    UntestableCallError(String reason) {
        this(reason, null);
    }

    UntestableCallError(String reason, @Nullable Throwable cause) {
        super("The call cannot be tested: " + reason, cause);
    }
}
