// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import io.idempotent.internal.settings.Findings;
import io.idempotent.internal.settings.Problem;

/**
 * Runs all checks that concern a bean class as a whole; {@link MethodCheck} has the checks for a single method.
 * {@link DeploymentChecks} reports the problems as errors. Some servers make a class known to the library only at
 * startup or at its first call. The problems of such a class are only warnings, because release 1.0.0 let that
 * application deploy. This class is not thread-safe.
 */
public final class ClassChecks {

    private final UninterceptedCalls calls;
    private final Collection<EnabledInterceptor> interceptors;
    private final boolean isArc;

    /**
     * Creates the checks from the names of all classes with idempotent methods and from all enabled interceptors of the
     * application.
     */
    public ClassChecks(Set<String> idempotent, Collection<EnabledInterceptor> interceptors, boolean isArc) {
        this.calls = new UninterceptedCalls(idempotent, isArc);
        this.interceptors = interceptors;
        this.isArc = isArc;
    }

    public void warn(Class<?> beanClass, Findings findings) {
        Modules.seeing(beanClass, () -> problems(beanClass)).forEach(findings::warn);
    }

    List<Problem> problems(Class<?> beanClass) {
        List<Problem> problems = new ArrayList<>(BeanClassCheck.misplacedAnnotations(beanClass));
        problems.addAll(calls.problems(beanClass));
        for (BeanMethod method : BeanClassCheck.idempotentMethods(beanClass)) {
            for (EnabledInterceptor interceptor : interceptors) {
                interceptor.lateAuthorization(method).ifPresent(problems::add);
                if (!isArc) {
                    interceptor.withoutPriority(method).ifPresent(problems::add);
                }
            }
        }
        return problems;
    }
}
