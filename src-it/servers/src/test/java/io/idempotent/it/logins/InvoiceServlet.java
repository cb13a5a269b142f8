// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import java.io.IOException;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import io.idempotent.IdempotencyException;
import io.idempotent.it.scenarios.logins.OrderResource;
import io.idempotent.it.scenarios.logins.Orders;

/** Calls a bean in a request that JAX-RS does not see, as a Faces page would. */
@WebServlet("/api/servlet/invoice")
public class InvoiceServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    transient Orders orders;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String text;
        try {
            text = orders.invoice(request.getHeader(OrderResource.KEY));
        } catch (IdempotencyException rejection) {
            text = rejection.refusal().name();
        }
        response.getWriter().print(text);
    }
}
