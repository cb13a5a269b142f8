// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.bridge;

import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;

/** Chooses among the application's beans that implement an interface of the HTTP jar. */
public final class BeanChoice {
    private BeanChoice() {}

    /** Selects the bean with any qualifier. If that is ambiguous, the bean with the default qualifier is preferred. */
    public static <T> Instance<T> of(Class<T> type) {
        Instance<T> any = CDI.current().select(type, Any.Literal.INSTANCE);
        return any.isAmbiguous() && any.select(Default.Literal.INSTANCE).isResolvable()
                ? any.select(Default.Literal.INSTANCE)
                : any;
    }
}
