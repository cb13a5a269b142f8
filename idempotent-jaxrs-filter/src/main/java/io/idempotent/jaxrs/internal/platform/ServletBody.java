// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import jakarta.enterprise.context.ContextNotActiveException;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import jakarta.ws.rs.core.MediaType;

/**
 * Reads the body of the current request through the servlet container. A container parses a form when its first
 * parameter or part is requested. It finds no form if the body was read before, and after parsing it leaves no body for
 * later readers.
 */
@Workaround(
        product = "Jakarta Servlet containers",
        versions = "6.0, 6.1",
        test = "ServletFormTest#form_isFoundWhereItWouldBe_andCompared")
public final class ServletBody {
    private final HttpServletRequest request;

    private ServletBody(HttpServletRequest request) {
        this.request = request;
    }

    static Optional<ServletBody> current() {
        Instance<HttpServletRequest> found = CDI.current().select(HttpServletRequest.class);
        try {
            return found.isResolvable()
                    ? Optional.of(new ServletBody(found.get())).filter(ServletBody::isActive)
                    : Optional.empty();
        } catch (ContextNotActiveException | IllegalStateException elsewhere) {
            return Optional.empty();
        }
    }

    private boolean isActive() {
        return !request.getMethod().isEmpty();
    }

    /**
     * Makes the container parse a form. A form without a charset is read as UTF-8, as in HTML, although some containers
     * have another default.
     */
    public void parseForm(long limit) throws IOException {
        if (request.getCharacterEncoding() == null) {
            request.setCharacterEncoding("UTF-8");
        }
        Undertow.limitBody(request, limit);
        try {
            request.getParameterMap();
        } catch (RuntimeException failure) {
            Undertow.checkLimit(failure);
            throw failure;
        }
    }

    /** Returns the parameters of the query, followed by those of the form. */
    public Map<String, String[]> parameters() {
        return request.getParameterMap();
    }

    /**
     * Lets the container parse a multipart body, and returns the parts joined into a body again. Returns empty if the
     * application has no multipart configuration.
     */
    public Optional<InputStream> parts(MediaType type, long limit) throws IOException {
        Undertow.limitBody(request, limit);
        List<InputStream> pieces = new ArrayList<>();
        try {
            for (Part part : request.getParts()) {
                StringBuilder head =
                        new StringBuilder("\r\n--" + type.getParameters().get("boundary") + "\r\n");
                part.getHeaderNames()
                        .forEach(name -> head.append(name)
                                .append(": ")
                                .append(part.getHeaders(name))
                                .append("\r\n"));
                pieces.add(
                        new ByteArrayInputStream(head.append("\r\n").toString().getBytes(StandardCharsets.UTF_8)));
                pieces.add(part.getInputStream());
            }
        } catch (ServletException | IllegalStateException notConfigured) {
            Undertow.checkLimit(notConfigured);
            return Optional.empty();
        } catch (RuntimeException failure) {
            Undertow.checkLimit(failure);
            throw failure;
        }
        return Optional.of(new SequenceInputStream(Collections.enumeration(pieces)));
    }
}
