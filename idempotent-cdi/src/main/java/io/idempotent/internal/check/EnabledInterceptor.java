// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import org.jspecify.annotations.Nullable;

/**
 * An interceptor of the application or the server. Its methods find the problems that result from its position relative
 * to the library's interceptors.
 *
 * @param name the name of the interceptor's class
 * @param priority the interceptor's priority, or null if only {@code beans.xml} enables it
 * @param bindings the class names of its interceptor binding annotations
 */
public record EnabledInterceptor(String name, @Nullable Integer priority, Set<String> bindings) {

    /** Matches the names that applications and servers typically give to authorization annotations. */
    private static final Pattern AUTHORIZATION =
            Pattern.compile(".*\\b\\w*(Secured|Roles|Permitted|Permission|Authori[sz]|Authenticated|Restricted)\\w*");

    /**
     * Returns a warning if this interceptor applies to the method and has no {@code @Priority}. It then runs after all
     * of the library's interceptors. If it returned a result without calling the method, the library would wrongly
     * record that the method has succeeded. No interceptor of the library runs late enough to observe that.
     */
    Optional<Problem> withoutPriority(BeanMethod method) {
        if (priority != null || !intercepts(method) || !isInModuleOf(method.beanClass())) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Message.INTERCEPTOR_WITHOUT_PRIORITY,
                Problem.place(method.method()),
                "the interceptor " + name + " has no priority, so a result that it returns in"
                        + " the method's place would count as the method's success; annotate it with"
                        + " @Priority(Interceptor.Priority.APPLICATION). If you cannot edit it, annotate a subclass. If"
                        + " it always calls the method, suppress this warning"));
    }

    Optional<Problem> lateAuthorization(BeanMethod method) {
        boolean skipsDuplicates = priority != null && priority > DeploymentChecks.OUTSIDE_PRIORITY;
        if (!skipsDuplicates || !replaysToAnyCaller(method) || !intercepts(method) || !authorizes()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                Message.LATE_AUTHORIZATION,
                Problem.place(method.method()),
                "the interceptor " + name + " seems to check authorization, but runs for first calls only. Under"
                        + " shared = true, unauthorized callers would get the result of a known key; give it"
                        + " @Priority(Interceptor.Priority.PLATFORM_BEFORE), or remove 'shared'. Move Payara's"
                        + " @RolesPermitted to the calling method. If the interceptor checks no authorization, suppress"
                        + " this check"));
    }

    private boolean intercepts(BeanMethod method) {
        return BeanMethod.annotations(method.method(), method.beanClass()).containsAll(bindings);
    }

    private boolean authorizes() {
        return bindings.stream().anyMatch(AUTHORIZATION.asMatchPredicate());
    }

    @SuppressWarnings("ReferenceEquality") // A class loader equals only itself.
    private boolean isInModuleOf(Class<?> beanClass) {
        return Modules.load(name, beanClass.getClassLoader())
                .filter(type -> type.getClassLoader() == beanClass.getClassLoader())
                .isPresent();
    }

    /**
     * Returns whether any caller who knows a key gets the stored result. That never happens with a key from the HTTP
     * request, because such a key is always scoped to its caller.
     */
    private static boolean replaysToAnyCaller(BeanMethod method) {
        return method.result() != void.class
                && Binding.find(method.method(), method.beanClass())
                        .map(Binding::annotation)
                        .filter(annotation -> annotation.type().isFromArguments()
                                && annotation.whenSucceeded() == WhenSucceeded.REPLAY
                                && annotation.shared()
                                && !annotation.includePrincipal())
                        .isPresent();
    }
}
