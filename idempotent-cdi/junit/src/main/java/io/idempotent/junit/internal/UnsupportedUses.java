// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Remembers that a test has reached something which only a server has. An exception alone would not fail the test,
 * because the application may catch it, and an asynchronous method has no caller. It is thread-safe.
 */
final class UnsupportedUses {
    private final Set<String> messages = new LinkedHashSet<>();

    /** Returns the exception to throw at the place of use. */
    synchronized IllegalStateException reject(String message) {
        messages.add(message);
        return new IllegalStateException(message);
    }

    IllegalStateException rejectFeature(Class<?> user, String feature) {
        return reject(describe(user, feature));
    }

    synchronized void addFeature(Class<?> user, String feature) {
        messages.add(describe(user, feature));
    }

    private static String describe(Class<?> user, String feature) {
        return "@IdempotentTest cannot run " + feature + ", which " + user.getName() + " needs. Replace the bean with"
                + " a stand-in, or test inside the server; see docs/start/testing.md#a-large-application.";
    }

    /** Returns the messages since the last call of this method. */
    synchronized List<String> drain() {
        List<String> drained = List.copyOf(messages);
        messages.clear();
        return drained;
    }
}
