// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

/** Knows whether the current caller belongs to the staff. */
final class Staff {
    private static final String PROPERTY = "tests.staff-is-calling";

    private Staff() {}

    static boolean isCalling() {
        return Boolean.getBoolean(PROPERTY);
    }

    static void setCalling(boolean isCalling) {
        System.setProperty(PROPERTY, String.valueOf(isCalling));
    }
}
