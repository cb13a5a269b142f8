// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.ejb.EJB;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/** Books each call that it intercepts. */
public class Audit {
    @EJB
    Books books;

    @AroundInvoke
    Object book(InvocationContext call) throws Exception {
        books.book((String) call.getParameters()[0]);
        return call.proceed();
    }
}
