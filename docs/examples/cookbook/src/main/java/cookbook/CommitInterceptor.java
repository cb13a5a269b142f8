// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.UserTransaction;

/** Ends the transaction that other code has begun. It runs outside the library, so its commit includes the record. */
@Commits
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
public class CommitInterceptor {
    @Inject
    UserTransaction transaction;

    @AroundInvoke
    Object commit(InvocationContext invocation) throws Exception {
        Object result;
        try {
            result = invocation.proceed();
        } catch (Exception | Error failure) {
            transaction.rollback();
            throw failure;
        }
        transaction.commit();
        return result;
    }
}
