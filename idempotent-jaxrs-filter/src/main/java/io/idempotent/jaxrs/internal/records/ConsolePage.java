// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.records;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

/**
 * Serves the HTML page of the operator console, with its scripts, styles and icon. On that page, operators inspect calls
 * and resolve those that are in doubt (nobody knows whether they took effect).
 */
public final class ConsolePage {
    private static final String PAGE = "page.html";
    private static final String SCRIPT = "text/javascript;charset=UTF-8";

    private static final Map<String, String> TYPES = Map.of(
            PAGE,
            "text/html;charset=UTF-8",
            "page.css",
            "text/css;charset=UTF-8",
            "page.js",
            SCRIPT,
            "json.js",
            SCRIPT,
            "pager.js",
            SCRIPT,
            "pasted.js",
            SCRIPT,
            "icon.svg",
            "image/svg+xml");

    /**
     * The page's Content Security Policy. It allows only scripts and styles from the page's own origin, forbids
     * building markup from strings, and forbids embedding the page in a frame.
     */
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
            + " require-trusted-types-for 'script'; trusted-types 'none'";

    private ConsolePage() {}

    /**
     * Returns the response for one file of the console.
     *
     * @param name the file name that follows the page's URL and a slash; empty for the page itself
     * @param address the URL that was requested
     * @return the file, with its security headers
     * @throws NotFoundException if there is no such file
     */
    public static Response file(String name, URI address) {
        String file = name.isEmpty() ? PAGE : name;
        String type = TYPES.get(file);
        if (type == null) {
            throw new NotFoundException();
        }
        String content = read(file);
        return Response.ok(address.getPath().endsWith("/") ? withLinksForTrailingSlash(content) : content, type)
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .header("Content-Security-Policy", POLICY)
                .header("X-Frame-Options", "DENY")
                .header("X-Content-Type-Options", "nosniff")
                .header("Referrer-Policy", "no-referrer")
                .build();
    }

    /**
     * Adjusts the page's relative links for a URL that ends with a slash, because the browser then resolves them one
     * level deeper.
     */
    private static String withLinksForTrailingSlash(String page) {
        return page.replace("\"console/", "\"");
    }

    private static String read(String name) {
        try (InputStream file = ConsolePage.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new NotFoundException();
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
