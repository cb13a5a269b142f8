// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/**
 * Recognizes a customer by a random cookie. It outlives the session, because a customer whose form has expired must still
 * find the order. If your customers log in, use their principal instead.
 */
@WebFilter({"*.html", "*.xhtml", "/order", "/api/orders"})
public class CustomerCookie extends HttpFilter {
    private static final String NAME = "customer";
    private static final Duration LIFETIME = Duration.ofDays(90);

    @Inject
    Customer customer;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        customer.setId(findId(request).orElseGet(() -> issueId(request, response)));
        chain.doFilter(request, response);
    }

    private static Optional<String> findId(HttpServletRequest request) {
        return Stream.ofNullable(request.getCookies())
                .flatMap(Stream::of)
                .filter(cookie -> cookie.getName().equals(NAME))
                .map(Cookie::getValue)
                .filter(id -> id.matches("[0-9a-f-]{36}"))
                .findFirst();
    }

    private static String issueId(HttpServletRequest request, HttpServletResponse response) {
        Cookie cookie = new Cookie(NAME, UUID.randomUUID().toString());
        cookie.setMaxAge((int) LIFETIME.toSeconds());
        cookie.setPath(request.getContextPath() + "/");
        cookie.setHttpOnly(true);
        cookie.setSecure(request.isSecure());
        cookie.setAttribute("SameSite", "Lax");
        response.addCookie(cookie);
        return cookie.getValue();
    }
}
