// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store;

/** What is expected of a key before the database is asked. A wrong hint costs round trips or a lock wait, and changes no record. */
public enum KeyHint {
    /** The cache had no record of it. */
    NEW,
    UNKNOWN,
    /** This node has reason to expect a duplicate. */
    REPEATED,
    /** The cache has marked it as completed. */
    COMPLETED,
    /** It has a period: all nodes claim it again and again, often at the same moment. */
    RECURRING
}
