// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;

/** Records a success in a new transaction, and a failure in the method's transaction, if there is one. */
@Interceptor
@OldAudit.Binding
@Priority(Interceptor.Priority.APPLICATION)
public class OldAudit {
    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Binding {}

    @Inject
    Journal journal;

    @AroundInvoke
    Object audit(InvocationContext call) throws Exception {
        String order = (String) call.getParameters()[0];
        try {
            Object result = call.proceed();
            journal.addInNewTransaction(order, "succeeded");
            return result;
        } catch (Exception failure) {
            journal.add(order, "failed");
            throw failure;
        }
    }
}
