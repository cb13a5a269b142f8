// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.concurrent.CompletableFuture;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.jaxrs.RepeatableProvider;

import static shop.Shop.ran;

/**
 * Endpoints behind providers that change the body. They write the header X-Attempt into it, so a response shows whether
 * it is the one that was sent, or was filtered again.
 */
@Path("accounts")
@Produces("application/json")
@ApplicationScoped
public class Accounts {
    private static final ThreadLocal<Boolean> HIDES_IBAN = new ThreadLocal<>();
    private static final CompletableFuture<Void> FINISHED = new CompletableFuture<>();

    /** A provider that reads a mutable field is opaque. */
    private static volatile String label = "attempt ";

    public record Account(String iban, String stamp) {}

    private static Account opened() {
        return ran(new Account("DE02", "none"));
    }

    @POST
    @Path("entity")
    @Stamped
    @Held
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-entity", key = "#{key}")
    public Account entity(@QueryParam("key") String key) {
        return opened();
    }

    @POST
    @Path("response")
    @Stamped
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-response", key = "#{key}")
    public Response response(@QueryParam("key") String key) {
        return Response.status(201).tag("v1").entity(opened()).build();
    }

    @POST
    @Path("declined")
    @Stamped
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-declined", key = "#{key}", replayOn = Shop.Declined.class)
    public Account declined(@QueryParam("key") String key) {
        throw ran(new Shop.Declined("Carte refusée"));
    }

    @POST
    @Path("hidden")
    @Hiding
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-hidden", key = "#{key}")
    public Account hidden(@QueryParam("key") String key) {
        HIDES_IBAN.set(true);
        return opened();
    }

    @POST
    @Path("wrapped")
    @Wrapped
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-wrapped", key = "#{key}")
    public Account wrapped(@QueryParam("key") String key) {
        return opened();
    }

    @POST
    @Path("repeatable")
    @Held
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-repeatable", key = "#{key}")
    public Response repeatable(@QueryParam("key") String key) {
        return Response.status(201).entity(opened()).build();
    }

    @POST
    @Path("header")
    @Stamped
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-header", type = KeyType.HEADER)
    public Account header() {
        return opened();
    }

    @POST
    @Path("header-declined")
    @Stamped
    @Transactional(rollbackOn = Exception.class)
    @Idempotent(name = "account-header-declined", type = KeyType.HEADER, replayOn = Shop.Declined.class)
    public Response headerDeclined() {
        throw ran(new Shop.Declined("Carte refusée"));
    }

    @POST
    @Path("finish")
    public void finish() {
        FINISHED.complete(null);
    }

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Stamped {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Hiding {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Wrapped {}

    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Held {}

    /** Is opaque, and does not depend on the method. */
    @Provider
    @Stamped
    public static class Stamp implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            String stamp = label + request.getHeaderString("X-Attempt");
            if (response.getEntity() instanceof Account account) {
                response.setEntity(new Account(account.iban(), stamp));
            } else if (response.getStatus() == 402 && response.getEntity() instanceof String message) {
                response.setEntity(message + ", " + stamp);
            }
        }
    }

    /** Is opaque, and follows a flag that the method sets. */
    @Provider
    @Hiding
    public static class Hide implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (HIDES_IBAN.get() != null && response.getEntity() instanceof Account account) {
                response.setEntity(new Account("hidden", account.stamp()));
            }
            HIDES_IBAN.remove();
        }
    }

    /** Is opaque, and shifts each digit on its way to the client. A body that passes it twice shows that. */
    @Provider
    @Wrapped
    public static class Shift implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getStatus() == 200) {
                response.setEntityStream(new FilterOutputStream(response.getEntityStream()) {
                    @Override
                    public void write(int value) throws IOException {
                        out.write(Character.isDigit(value) && !label.isEmpty() ? value + 1 : value);
                    }
                });
            }
        }
    }

    /** Holds a response back until after the dump, which then has the record that a crash after the commit leaves. */
    @Provider
    @Held
    @RepeatableProvider
    public static class Hold implements ContainerResponseFilter {
        @Override
        public void filter(ContainerRequestContext request, ContainerResponseContext response) {
            if (response.getEntity() instanceof Account && "held".equals(request.getHeaderString("X-Attempt"))) {
                ran(FINISHED).join();
            }
        }
    }
}
