// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import jakarta.annotation.Priority;
import jakarta.enterprise.util.AnnotationLiteral;

/** An instance of {@code @Priority}, which enables an alternative, an interceptor or a decorator. */
final class PriorityLiteral extends AnnotationLiteral<Priority> implements Priority {
    private static final long serialVersionUID = 1L;

    private final int value;

    PriorityLiteral(int value) {
        this.value = value;
    }

    @Override
    public int value() {
        return value;
    }
}
