// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.UUID;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;

/** The order form as a plain servlet. */
@WebServlet("/order")
public class OrderServlet extends HttpServlet {
    @Inject
    Orders orders;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/html");
        response.getWriter().printf("""
                <form method="post">
                  <input type="hidden" name="formId" value="%s">
                  <input name="article" required> <input name="amount" required> <input type="submit" value="Order">
                </form>""", UUID.randomUUID());
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            String confirmation = orders.place(
                    request.getParameter("formId"),
                    request.getParameter("article"),
                    new BigDecimal(request.getParameter("amount")));
            response.sendRedirect("placed.xhtml?confirmation=" + confirmation);
        } catch (KeyReusedException changed) {
            response.sendError(422, "This form was already submitted with other values.");
        } catch (OperationInProgressException running) {
            response.sendError(409, "Your order is still being placed. Reload this page to get its confirmation.");
        }
    }
}
