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

import io.idempotent.OperationInProgressException;

/** Serves an order form that has neither a token nor an id. {@code web.xml} makes its customers authenticate. */
@WebServlet("/quick-order")
public class QuickOrderServlet extends HttpServlet {
    @Inject
    Orders orders;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/html");
        response.getWriter().print("""
                <form method="post">
                  <input name="article" required> <input name="amount" required> <input type="submit" value="Order">
                </form>""");
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        var form = new Orders.Form(request.getParameter("article"), new BigDecimal(request.getParameter("amount")));
        try {
            response.sendRedirect("placed.xhtml?confirmation=" + orders.placeQuickOrder(form));
        } catch (OperationInProgressException running) {
            response.sendError(409, "Your order is still being placed. Do not submit it again.");
        }
    }
}
