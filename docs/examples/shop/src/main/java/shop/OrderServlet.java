// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.util.Objects;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import io.idempotent.IdempotentForm;
import io.idempotent.KeyReusedException;
import io.idempotent.OperationInProgressException;

/**
 * The order form as a plain servlet. {@code web.xml} makes UTF-8 the charset of its requests.
 *
 * <p>A controller of Jakarta MVC or Qute takes the same steps. It renders {@code getHiddenField()} into a hidden input,
 * and loads the script. For a POST, it passes the submitted value to {@code setHiddenField}, calls the idempotent bean
 * with {@code submittedId()}, and chooses the view or the redirect from the result.
 *
 * <p>Load {@code idempotent/form.js} from the application's root. A server serves it only from a jar in
 * {@code WEB-INF/lib}, and not if a servlet or a REST application has the path {@code /}. Then copy it from the jar's
 * {@code META-INF/resources}.
 *
 * <p>The script stores the ids in {@code history.state}, which turns the reload of a POST into a GET. If your response
 * to a POST has a form, and its URL cannot show that form for a GET, give the {@code script} element the attribute
 * {@code data-posted} there.
 *
 * <p>Without JavaScript, a reload gives the form a new id, and Back has the id of the copy in the browser's cache. That
 * copy is another tab's if that tab has opened the form later. If there is no copy, the form gets a new id, and
 * submitting it orders twice. The page stays in the cache under three conditions:
 *
 * <ul>
 *   <li>The form posts to another URL than the page's, such as {@code ?submit}, because a POST removes its URL from the
 *       cache.
 *   <li>The customer has reached the page by a link or a redirect, and not as the response to a POST.
 *   <li>The page has no {@code Cache-Control: no-store}. If a filter sets that, send {@code private, no-cache} instead.
 * </ul>
 *
 * <p>After an edited resubmission, this servlet responds with 422, a message, and a form with a new id. htmx 2 discards
 * the body of an error response, so each further click would fail with the old id. Under htmx 2, send that form with
 * status 200. Turbo and htmx 4 show the 422 as it is.
 */
@WebServlet("/order")
public class OrderServlet extends HttpServlet {
    @Inject
    Orders orders;

    @Inject
    OrdersPage ordersPage;

    @Inject
    Customer customer;

    @Inject
    IdempotentForm form;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        showForm(response, "", "", "");
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        form.setHiddenField(request.getParameter("formId"));
        String article = request.getParameter("article");
        String amount = request.getParameter("amount");
        try {
            long order = orders.place(form.submittedId(), OrderForm.parse(customer.getId(), article, amount));
            response.sendRedirect(ordersPage.locate(order));
        } catch (KeyReusedException changed) {
            form.renew();
            response.setStatus(422);
            showForm(response, "", "", Messages.describe(changed));
        } catch (RuntimeException failure) {
            response.setStatus(statusOf(failure));
            showForm(response, article, amount, Messages.describe(failure));
        }
    }

    private static int statusOf(RuntimeException failure) {
        return switch (failure) {
            case InvalidOrderException _ -> 400;
            case OutOfStockException _, OperationInProgressException _ -> 409;
            default -> 500;
        };
    }

    private void showForm(HttpServletResponse response, String article, String amount, String message)
            throws IOException {
        String page = """
                <!DOCTYPE html>
                <html lang="en">
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <title>Order with a servlet</title>
                <link rel="stylesheet" href="shop.css">
                <nav><a href="index.html">Shop</a> <a href="orders.xhtml">Your orders</a></nav>
                <h1>Order with a servlet</h1>
                <form method="post" action="order?submit" autocomplete="off">
                  <input type="hidden" name="formId" value="%s">
                  <label>Article <input name="article" value="%s" maxlength="60" required></label>
                  <label>Amount <input name="amount" value="%s" type="number" min="1" required></label>
                  <button>Order</button>
                  <p class="problem" role="alert">%s</p>
                </form>
                <script src="idempotent/form.js"></script>
                """.formatted(form.getHiddenField(), escape(article), escape(amount), escape(message));
        response.setContentType("text/html; charset=UTF-8");
        response.getWriter().print(page);
    }

    private static String escape(String text) {
        return Objects.toString(text, "")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace("\"", "&quot;");
    }
}
