// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

/** How the assertion's call reaches its idempotent method. */
public enum Entry {
    JAVA,
    EJB,
    HEADER,
    EJB_HEADER,
    TOKEN,
    RECONCILE
}
