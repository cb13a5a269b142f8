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
 * The one list of checks for a bean class; {@link MethodCheck} has those of an operation. {@link DeploymentChecks}
 * reports the findings as errors. They are warnings for a class that a server shows only at startup or at its first
 * call, since such an application deployed with 1.0.0. One thread uses an instance.
 */
public final class ClassChecks {

    private final UninterceptedCalls calls;
    private final Collection<EnabledInterceptor> interceptors;
    private final boolean isArc;

    /** Takes the names of the application's classes with idempotent methods, and all its interceptors. */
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
