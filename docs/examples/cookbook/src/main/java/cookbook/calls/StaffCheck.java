// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InvocationContext;

/** Runs before the library, so that it also checks the callers of duplicates. */
@StaffOnly
@Interceptor
@Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
public class StaffCheck {
    @Inject
    Visitor visitor;

    @AroundInvoke
    Object check(InvocationContext invocation) throws Exception {
        if (!visitor.isStaff()) {
            throw new SecurityException("Only for staff");
        }
        return invocation.proceed();
    }
}
