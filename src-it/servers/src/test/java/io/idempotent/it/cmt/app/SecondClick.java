// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebFilter;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Holds a form with a value that begins with "twice" until it is submitted again, and then lets both requests go on at once. */
@WebFilter({"/checkout.xhtml", "/order", "/quick-order"})
public class SecondClick extends HttpFilter {
    private static final long serialVersionUID = 1L;

    private final Map<String, CountDownLatch> clicks = new ConcurrentHashMap<>();

    /** A GET with the value returns how many clicks are missing. */
    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        Optional<CountDownLatch> both = request.getParameterMap().values().stream()
                .flatMap(Arrays::stream)
                .filter(value -> value.startsWith("twice"))
                .findFirst()
                .map(value -> clicks.computeIfAbsent(value, first -> new CountDownLatch(2)));
        if (both.isPresent() && request.getMethod().equals("GET")) {
            response.getWriter().print(both.get().getCount());
            return;
        }
        both.ifPresent(SecondClick::arrive);
        chain.doFilter(request, response);
    }

    private static void arrive(CountDownLatch both) {
        both.countDown();
        try {
            if (!both.await(2, TimeUnit.MINUTES)) {
                throw new IllegalStateException("The second click did not come");
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(stopped);
        }
    }
}
