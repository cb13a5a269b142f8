// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

/** A fault of the test. It has no stack trace, because servers log thousands of them. */
final class StagedFailure extends RuntimeException {
    StagedFailure() {
        super("staged", null, true, false);
    }
}
