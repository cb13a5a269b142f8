// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package org.corp;

/** A flag in a company's shared library. */
@SuppressWarnings({"ImmutableEnumChecker", "ThreadLocalUsage"})
public enum Views {
    CURRENT;

    private final ThreadLocal<Boolean> isRestricted = ThreadLocal.withInitial(() -> false);

    public void restrict() {
        isRestricted.set(true);
    }

    /** The response that asks uses the flag up. */
    public boolean take() {
        boolean found = isRestricted.get();
        isRestricted.remove();
        return found;
    }
}
