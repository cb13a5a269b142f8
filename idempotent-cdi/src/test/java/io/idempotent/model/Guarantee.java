// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.model;

/** What the protocol promises for one key. */
enum Guarantee {
    BOOKED_ONCE("The key is booked twice"),
    TRUE_RESULT("A caller gets a result that the bookings contradict"),
    NO_OVERLAP("Two methods run at once, although neither has lost its lease"),
    ONLY_THE_OWNER_COMMITS("An attempt commits after it has lost its key"),
    GROWING_FENCING_TOKEN("An attempt gets a fencing token that is no higher than an earlier one"),
    PROGRESS("No retry can ever get its turn"),
    PROMPT_PROGRESS("Nothing has crashed or timed out, and yet a retry must wait until something expires");

    /** The sentence that reports a violation. */
    final String violation;

    Guarantee(String violation) {
        this.violation = violation;
    }
}
