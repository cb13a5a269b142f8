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

/**
 * Records a success only if the method's writes commit, and a failure although they roll back.
 *
 * <p>With {@code @Transactional} on the endpoint, your interceptors run inside the transaction. A success that they
 * record with {@code REQUIRES_NEW} would stay if the commit fails, and a failure that they record in the method's
 * transaction would roll back. So this interceptor records the success in the method's transaction, and the failure in
 * a new one. Its flush lets it see a violated constraint.
 *
 * <p>If the commit itself fails, or a returned status rolls back, neither is recorded. If your audit goes to a file or
 * another system, write the success through {@code AfterCommitTasks}.
 */
@Interceptor
@Audit.Binding
@Priority(Interceptor.Priority.APPLICATION)
public class Audit {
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
            journal.addAndFlush(order, "succeeded");
            return result;
        } catch (Exception failure) {
            journal.addInNewTransaction(order, "failed");
            throw failure;
        }
    }
}
