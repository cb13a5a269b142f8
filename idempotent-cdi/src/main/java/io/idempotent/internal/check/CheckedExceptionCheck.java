// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.server.ejb.EjbDescriptor;
import io.idempotent.internal.support.settings.Message;

/** Warns if the library cannot tell which checked exceptions of an EJB are meant to commit. */
final class CheckedExceptionCheck {

    private CheckedExceptionCheck() {}

    static void warn(BeanMethod method, Definition definition, ProblemReport check) {
        if (!method.businessLogicTransaction().isTransactional() || definition.isLock()) {
            return;
        }
        (method.isEjb() ? EjbDescriptor.of(method.beanClass()) : EjbDescriptor.NONE)
                .failure()
                .ifPresent(failure -> check.warnIf(
                        true,
                        Message.UNREADABLE_EJB_DESCRIPTOR,
                        "the ejb-jar.xml of its module cannot be read (" + failure + "), so an application exception"
                                + " that only this file declares rolls back. Annotate the exception with"
                                + " @ApplicationException, and give it the same 'rollback' as in that file"));
    }
}
