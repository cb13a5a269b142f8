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
        showForm(response, 200, UUID.randomUUID(), "");
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        UUID formId = UUID.fromString(request.getParameter("formId"));
        try {
            var form = new Orders.Form(request.getParameter("article"), new BigDecimal(request.getParameter("amount")));
            response.sendRedirect("placed.xhtml?confirmation=" + orders.place(formId.toString(), form));
        } catch (NumberFormatException invalid) {
            showForm(response, 400, formId, "The amount must be a number.");
        } catch (OutOfStockException rejected) {
            showForm(response, 409, formId, rejected.getMessage());
        } catch (KeyReusedException changed) {
            showForm(
                    response,
                    422,
                    UUID.randomUUID(),
                    "That form was already submitted with other values. This one places a second order.");
        } catch (OperationInProgressException running) {
            response.sendError(409, "Not confirmed yet. Reload this page to get your confirmation.");
        }
    }

    /** A POST to the form's own URL would remove it from the browser's cache, and Back would then load a new id. */
    private static void showForm(HttpServletResponse response, int status, UUID formId, String message)
            throws IOException {
        response.setStatus(status);
        response.setContentType("text/html");
        response.getWriter().printf("""
                <form method="post" action="order?submit" autocomplete="off">
                  <input type="hidden" name="formId" value="%s">
                  <input name="article" required> <input name="amount" required> <input type="submit" value="Order">
                  <p>%s</p>
                </form>""", formId, message);
    }
}
