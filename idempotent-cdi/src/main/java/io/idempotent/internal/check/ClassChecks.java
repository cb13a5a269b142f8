// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.support.settings.Problem;

/**
 * Runs all checks that concern a bean class as a whole; {@link MethodCheck} has the checks for a single method.
 * A check returns an error only if an annotation certainly has no effect, and otherwise reports a warning. This class is not thread-safe.
 */
final class ClassChecks {

    private final UninterceptedCalls calls;
    private final Collection<EnabledInterceptor> interceptors;
    private final boolean isArc;
    private final Consumer<Problem> warnings;

    /**
     * Creates the checks from the names of all classes with idempotent methods and from all enabled interceptors of the
     * application.
     */
    ClassChecks(
            Set<String> idempotent,
            Collection<EnabledInterceptor> interceptors,
            boolean isArc,
            Consumer<Problem> warnings) {
        this.calls = new UninterceptedCalls(idempotent, isArc, warnings);
        this.warnings = warnings;
        this.interceptors = interceptors;
        this.isArc = isArc;
    }

    /** Returns the errors of a class that the checks at deployment have missed. */
    List<Problem> errorsOfMissed(Class<?> beanClass) {
        return Modules.seeing(beanClass, () -> errors(beanClass));
    }

    List<Problem> errors(Class<?> beanClass) {
        List<Problem> problems = new ArrayList<>(BeanClassCheck.misplacedAnnotations(beanClass, warnings));
        problems.addAll(calls.problems(beanClass));
        for (BeanMethod method : BeanClassCheck.idempotentMethods(beanClass)) {
            for (EnabledInterceptor interceptor : interceptors) {
                interceptor.lateAuthorization(method).ifPresent(problems::add);
                if (!isArc) {
                    interceptor.withoutPriority(method).ifPresent(warnings);
                }
            }
        }
        return problems;
    }
}
