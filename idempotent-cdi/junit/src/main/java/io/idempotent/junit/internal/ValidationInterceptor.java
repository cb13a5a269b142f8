// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Constructor;
import java.util.Set;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.interceptor.AroundConstruct;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.executable.ExecutableValidator;

/** Validates parameters and return values, at the priority that the Bean Validation specification prescribes. */
@Interceptor
@ValidationInterceptor.Validated
@Priority(Interceptor.Priority.PLATFORM_AFTER + 800)
class ValidationInterceptor implements Serializable {
    private static final long serialVersionUID = 1L;

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    @interface Validated {}

    /**
     * The bean through which the interceptor gets its validator. The application's own {@code Validator} bean is not
     * used, because a server would not use it either.
     */
    record Provider(ExecutableValidator validator) {}

    @AroundInvoke
    Object method(InvocationContext call) throws Exception {
        ExecutableValidator validator = validator();
        reject(validator.validateParameters(call.getTarget(), call.getMethod(), call.getParameters()));
        Object result = call.proceed();
        reject(validator.validateReturnValue(call.getTarget(), call.getMethod(), result));
        return result;
    }

    @AroundConstruct
    void constructor(InvocationContext call) throws Exception {
        ExecutableValidator validator = validator();
        Constructor<?> constructor = call.getConstructor();
        reject(validator.validateConstructorParameters(constructor, call.getParameters()));
        call.proceed();
        reject(validator.validateConstructorReturnValue(constructor, call.getTarget()));
    }

    private static ExecutableValidator validator() {
        return CDI.current().select(Provider.class).get().validator();
    }

    private static void reject(Set<? extends ConstraintViolation<?>> violations) {
        if (!violations.isEmpty()) {
            throw new ConstraintViolationException(violations);
        }
    }
}
