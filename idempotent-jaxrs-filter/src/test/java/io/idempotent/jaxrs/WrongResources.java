// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs;

import java.io.IOException;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.WhenSucceeded;
import org.glassfish.jersey.server.ChunkedOutput;

/** Resources that must not deploy. They have no scope, so that the tests of good ones do not find them. */
public final class WrongResources {
    private WrongResources() {}

    @Path("locating")
    static class Locating {
        @Path("sub")
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public Sub sub() {
            return new Sub();
        }
    }

    /** What a locator gives. */
    public static class Sub {
        @POST
        public void post() {}
    }

    @Path("sending")
    static class Sending {
        @POST
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public void send(SseEventSink sink, Sse sse) {}
    }

    /** Only Jersey knows this type, and those of its event streams. */
    @Path("chunked")
    static class Chunked {
        @POST
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public ChunkedOutput<String> chunks() {
            return new ChunkedOutput<>(String.class);
        }
    }

    @Path("writing")
    static class Writing {
        @POST
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public void write(@Context HttpServletResponse response) {
            response.setStatus(202);
        }
    }

    /** Is correct, because a cookie is meant only for the first client. */
    @Path("adding-a-cookie")
    static class AddingACookie {
        @POST
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public void write(@Context HttpServletResponse response) {
            response.addCookie(new Cookie("seen", "true"));
        }
    }

    @Path("writing-by-a-field")
    static class WritingByAField {
        @Context
        HttpServletResponse response;

        @POST
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public void write(String body) throws IOException {
            response.getWriter().write(body);
        }

        /** Only asks it. */
        @PUT
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public boolean isSent(String body) {
            return response.isCommitted();
        }
    }

    /** As the signature of a payment channel is checked. */
    @Path("reading-by-servlet")
    static class ReadingByServlet {
        @POST
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public boolean read(@Context HttpServletRequest request) throws IOException {
            return body(request).length > 0;
        }

        private static byte[] body(HttpServletRequest request) throws IOException {
            return request.getInputStream().readAllBytes();
        }

        /** Its parameters are there. */
        @PUT
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public String parameter(@Context HttpServletRequest request) {
            return request.getParameter("name");
        }
    }

    @Path("suspended")
    static class Suspending {
        @POST
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public void later(@Suspended AsyncResponse answer) {}
    }

    @Idempotent(type = KeyType.TOKEN, recovery = Recovery.RETRY)
    static class Unserved {
        public String pay(String order) {
            return order;
        }
    }

    @Path("many")
    static class Many {
        @POST
        @Idempotent(
                type = KeyType.TOKEN,
                key = "#{order}",
                whenSucceeded = WhenSucceeded.RUN_AGAIN,
                recovery = Recovery.RETRY,
                replayStatuses = {404, 429})
        public String twice(String order) {
            return order;
        }

        @Idempotent(type = KeyType.TOKEN, recovery = Recovery.RETRY)
        public String serves(String nothing) {
            return nothing;
        }
    }
}
