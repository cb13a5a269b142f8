// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package jakarta.enterprise.concurrent;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands in for the annotation of Jakarta Concurrency 3.1, which the tests do not have. */
@Retention(RetentionPolicy.RUNTIME)
public @interface Asynchronous {
    /** Returns the schedules. */
    String[] runAt() default {};
}
