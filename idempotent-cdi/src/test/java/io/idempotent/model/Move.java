// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

/** One atomic event, in plain words, with the world after it. */
record Move(Kind kind, String words, World next) {
    enum Kind {
        /** An ordinary step. A method that throws is ordinary, too. */
        STEP,

        /** Something expires. That is sure to happen in the end, but it can also happen at the worst moment. */
        EXPIRY,

        /** A fault, or another event that may never happen, so that progress must not depend on it. */
        FAULT
    }
}
