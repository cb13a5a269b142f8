// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent;

import java.util.UUID;

/**
 * The kinds of id that {@link IdempotentForm} creates. Each is a UUID of version 8, whose second and third groups name its
 * kind. The browser's {@code form.js} finds the hidden fields by these groups, so a page needs no attribute for it.
 */
enum FormId {
    /** The id of a new form. */
    NEW("1de7-8f00"),

    /** Stands for an id that the request has not posted. The script replaces it with the field's previous id. */
    PLACEHOLDER("1de7-8f01");

    private final String groups;

    FormId(String groups) {
        this.groups = groups;
    }

    /** Returns an id with 94 random bits. */
    String create() {
        String random = UUID.randomUUID().toString();
        int start = random.indexOf('-') + 1;
        return random.substring(0, start) + groups + random.substring(start + groups.length());
    }
}
