// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.module;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.annotation.Priority;
import jakarta.ejb.Stateless;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

import io.idempotent.Idempotent;

/** This bean of a web module checks authorization too late for duplicates. */
@Stateless
public class Refunds {

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Secured {}

    @Secured
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Authorization {
        @AroundInvoke
        Object check(InvocationContext call) throws Exception {
            return call.proceed();
        }
    }

    @Secured
    @Idempotent(key = "#{order}", shared = true)
    public String refund(String order) {
        return order;
    }
}
