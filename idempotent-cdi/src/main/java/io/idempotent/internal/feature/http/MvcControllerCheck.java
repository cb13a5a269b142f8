// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.feature.http;

import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.ProblemReport;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Warns of an idempotent controller of Jakarta MVC. Krazo, which implements MVC, renders a view only if the controller
 * has run, and a replay skips the controller. Under a header key, a retry gets the rendered page once that is stored,
 * but a duplicate that arrives before then still gets the view's name.
 *
 * <p>A controller that returns a {@code Response} gets no warning, because a redirect by {@code Response.seeOther} is
 * replayed correctly, and the method's signature does not show whether the response names a view.
 */
public final class MvcControllerCheck {
    private static final String CONTROLLER = "jakarta.mvc.Controller";

    private MvcControllerCheck() {}

    public static void warn(BeanMethod method, Definition definition, ProblemReport check) {
        check.warnIf(
                isController(method)
                        && !method.returnsResponse()
                        && ReplyParameterCheck.returnsWithoutRunning(definition),
                Message.MVC_VIEW_NOT_RENDERED,
                "Jakarta MVC renders no view for a replay, so a duplicate can get the view's name as text, or an empty"
                        + " response. Move @Idempotent and the transaction to a bean that the controller calls, and pass"
                        + " it the key as an argument (docs/tasks/form.md#jakarta-mvc-and-qute). Give that method a new"
                        + " operation name, because it stores another result"
                        + Problem.HIDES_RECORDS);
    }

    private static boolean isController(BeanMethod method) {
        return method.servesRequests()
                && method.declarations()
                        .anyMatch(declared -> BeanMethod.annotations(declared, method.beanClass())
                                .contains(CONTROLLER));
    }
}
