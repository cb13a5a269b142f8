// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.math.BigDecimal;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import io.idempotent.IdempotentForm;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;

/** The order form as a plain servlet. */
@WebServlet("/order")
public class OrderServlet extends HttpServlet {
    @Inject
    Orders orders;

    @Inject
    IdempotentForm form;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        showForm(response, 200, "");
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        form.setHiddenField(request.getParameter("formId"));
        try {
            var values =
                    new Orders.Form(request.getParameter("article"), new BigDecimal(request.getParameter("amount")));
            response.sendRedirect("placed.xhtml?confirmation=" + orders.place(form.submittedId(), values));
        } catch (NumberFormatException invalid) {
            showForm(response, 400, "The amount must be a number.");
        } catch (OutOfStockException rejected) {
            showForm(response, 409, rejected.getMessage());
        } catch (KeyReusedException changed) {
            form.renew();
            showForm(
                    response,
                    422,
                    "That form was already submitted with other values. This one places a second order.");
        } catch (OperationInProgressException running) {
            response.sendError(409, "Not confirmed yet. Reload this page to get your confirmation.");
        }
    }

    /** A POST to the form's own URL would remove it from the browser's cache, and Back would then load a new id. */
    private void showForm(HttpServletResponse response, int status, String message) throws IOException {
        response.setStatus(status);
        response.setContentType("text/html");
        response.getWriter().printf("""
                <form method="post" action="order?submit" autocomplete="off">
                  <input type="hidden" name="formId" value="%s">
                  <input name="article" required> <input name="amount" required> <input type="submit" value="Order">
                  <p>%s</p>
                </form>""", form.getHiddenField(), message);
    }
}
