// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.EntityTag;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;

/**
 * Serves the browser client at {@code idempotent/fetch-once.js}, for pages without a bundler. If your
 * {@code Application} lists its classes itself and a page imports that URL, add this class. The application's
 * authentication applies as it does to any other resource.
 *
 * <p>A browser sends no bearer token when it loads the script. If your authentication cannot let that request through,
 * for example because it denies every endpoint without an annotation, use the npm package instead.
 *
 * @since 1.6.0
 */
// The path is a template, so that an application's resource with the same literal path takes precedence.
@Path("idempotent/{browserClient:fetch-once[.]js}")
@ApplicationScoped
public class BrowserClientResource {
    static final String MEDIA_TYPE = "text/javascript;charset=UTF-8";

    /** Creates the resource. Only the server calls this constructor. */
    public BrowserClientResource() {
        // The resource has no state, so the server may share one instance or create one per request.
    }

    /**
     * Returns the client. A browser revalidates its copy at each use, so an upgrade reaches the next page that loads.
     *
     * @param request has the entity tag of the browser's copy, if there is one
     * @return 200 with the JavaScript module, or 304 if the browser's copy is current
     */
    @GET
    public Response fetchOnceScript(@Context Request request) {
        byte[] script = readScript();
        EntityTag tag = new EntityTag(Integer.toHexString(Arrays.hashCode(script)));
        Response.ResponseBuilder conditional = request.evaluatePreconditions(tag);
        Response.ResponseBuilder response = conditional != null
                ? conditional
                : Response.ok(script, MEDIA_TYPE).tag(tag);
        return response.header(HttpHeaders.CACHE_CONTROL, "no-cache").build();
    }

    private static byte[] readScript() {
        try (InputStream script = BrowserClientResource.class.getResourceAsStream("fetch-once.js")) {
            if (script == null) {
                throw new IllegalStateException("The resource io/idempotent/jaxrs/fetch-once.js is missing;"
                        + " include it when you repackage idempotent-jaxrs-filter");
            }
            return script.readAllBytes();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
