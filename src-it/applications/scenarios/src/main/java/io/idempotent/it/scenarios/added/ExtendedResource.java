// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.added;

import java.io.IOException;
import java.security.Principal;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Typed;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;

/** Makes the library use each of the {@link Extensions}. */
@Path("extended")
@RequestScoped
@Produces("text/plain")
public class ExtendedResource {
    @Inject
    User user;

    @Inject
    Service service;

    @GET
    @Path("live")
    public int live() {
        return Extensions.LIVE.get();
    }

    @GET
    @Path("destroyed")
    public int destroyedSharedBeans() {
        return Extensions.DESTROYED_SHARED.get();
    }

    @POST
    @Path("order/{name}/{key}")
    public String order(@PathParam("name") String name, @PathParam("key") String key) {
        user.logIn(name);
        return service.order(key);
    }

    @POST
    @Path("echo")
    @Transactional
    @Idempotent(name = "echo", type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW)
    public String echo(String body) {
        return body;
    }

    @POST
    @Path("charge/{key}")
    public String charge(@PathParam("key") String key) {
        try {
            return service.charge(key);
        } catch (IOException expected) {
            return "in doubt";
        }
    }

    /** The application's own login keeps its user here. */
    @RequestScoped
    @Typed(User.class)
    public static class User implements Principal {
        private String name = "nobody";

        void logIn(String user) {
            name = user;
        }

        @Override
        public String getName() {
            return name;
        }
    }

    /** Has the methods that need a principal and a reconciler. */
    @ApplicationScoped
    public static class Service {
        @Inject
        User user;

        @Transactional
        @Idempotent(name = "personal-order", key = "#{key}", includePrincipal = true)
        public String order(String key) {
            return "ordered for " + user.getName();
        }

        @Idempotent(name = "remote-charge", key = "#{key}", recovery = Recovery.RECONCILE, lease = "3s")
        public String charge(String key) throws IOException {
            throw new IOException("The response is lost");
        }
    }
}
