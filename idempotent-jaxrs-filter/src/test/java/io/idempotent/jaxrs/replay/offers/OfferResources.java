// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.replay.offers;

import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;

import io.idempotent.AnonymousAccess;
import io.idempotent.Idempotent;
import io.idempotent.KeyType;
import io.idempotent.Recovery;
import io.idempotent.jaxrs.RepeatableProvider;
import io.idempotent.jaxrs.replay.offers.Prices.Declined;
import io.idempotent.jaxrs.replay.offers.Prices.Estimate;
import io.idempotent.jaxrs.replay.offers.Prices.Quote;

/** The same methods behind each kind of filter. They return or throw what the current {@link Offer} says. */
public final class OfferResources {
    private OfferResources() {}

    /** The methods with a key expression, whose callers share a result. Beans cannot share a method that has its own {@code @Idempotent}. */
    @Produces("application/json")
    @AfterCommit
    public abstract static class Methods {
        @POST
        @Path("RESPONSE/{id}")
        @Transactional
        public Response response(@PathParam("id") String id) {
            return Offer.current().respond();
        }

        @POST
        @Path("RESULT/{id}")
        @Transactional
        public Quote result(@PathParam("id") String id) {
            return (Quote) Offer.current().run();
        }

        @POST
        @Path("PLAIN/{id}")
        @Logged
        @Transactional
        public Prices.Articles plain(@PathParam("id") String id) {
            return (Prices.Articles) Offer.current().run();
        }
    }

    /** Deploying a method takes time, so only some filters have these. */
    public abstract static class FurtherMethods extends Methods {
        @POST
        @Path("COSTING/{id}")
        @Transactional
        public Prices.Costing costing(@PathParam("id") String id) {
            return (Prices.Costing) Offer.current().run();
        }

        @POST
        @Path("ESTIMATE/{id}")
        @Transactional
        public Estimate estimate(@PathParam("id") String id) {
            return (Estimate) Offer.current().run();
        }
    }

    @Path("offers/NONE")
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @ApplicationScoped
    public static class Unfiltered extends FurtherMethods {
        @POST
        @Path("TENDER/{id}")
        @Transactional
        public Prices.Tender tender(@PathParam("id") String id) {
            return (Prices.Tender) Offer.current().run();
        }

        @POST
        @Path("PRIVATE/{id}")
        @Idempotent(key = "#{id}", replayOn = Declined.class)
        @Transactional
        public Response privateResponse(@PathParam("id") String id) {
            return Offer.current().respond();
        }

        @POST
        @Path("PRIVATE_RESULT/{id}")
        @Idempotent(key = "#{id}")
        @Transactional
        public Quote privateResult(@PathParam("id") String id) {
            return (Quote) Offer.current().run();
        }

        @POST
        @Path("PRIVATE_VOID/{id}")
        @Idempotent(key = "#{id}")
        @Transactional
        public void privateVoid(@PathParam("id") String id) {
            Offer.current().run();
        }

        @POST
        @Path("GUARDED/{id}")
        @Guarded
        @Transactional
        public Prices.Articles guarded(@PathParam("id") String id) {
            return (Prices.Articles) Offer.current().run();
        }

        @POST
        @Path("GUARDED_HEADER_KEY/{id}")
        @Guarded
        @Idempotent(type = KeyType.HEADER)
        @Transactional
        public Prices.Articles guardedByHeader() {
            return (Prices.Articles) Offer.current().run();
        }

        @POST
        @Path("HEADER_KEY/{id}")
        @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
        @Transactional
        public Response headerKey() {
            return Offer.current().respond();
        }
    }

    @Path("offers/HEADERS")
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @ApplicationScoped
    @OfferProviders.WithHeaders
    public static class BehindHeaders extends Methods {
        @POST
        @Path("HEADER_KEY/{id}")
        @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
        @Transactional
        public Response headerKey() {
            return Offer.current().respond();
        }
    }

    @Path("offers/DECLARED_HEADERS")
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @ApplicationScoped
    @OfferProviders.WithDeclaredHeaders
    public static class BehindDeclaredHeaders extends FurtherMethods {}

    @Path("offers/DECLARED_ENVELOPE")
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @ApplicationScoped
    @OfferProviders.WithDeclaredEnvelope
    public static class BehindDeclaredEnvelope extends Methods {}

    @Path("offers/ENVELOPE")
    @ApplicationScoped
    @OfferProviders.WithEnvelope
    public static class BehindEnvelope extends Methods {
        @POST
        @Path("HEADER_KEY/{id}")
        @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
        @Transactional
        public Response headerKey() {
            return Offer.current().respond();
        }
    }

    @Path("offers/BY_ROLE")
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @ApplicationScoped
    @OfferProviders.WithRoles
    public static class BehindRoles extends Methods {
        @Override
        @Idempotent(key = "#{id}", shared = true, replayStatuses = 402)
        @Transactional
        public Response response(String id) {
            return Offer.current().respond();
        }

        @POST
        @Path("HEADER_KEY/{id}")
        @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
        @Transactional
        public Response headerKey() {
            return Offer.current().respond();
        }
    }

    @Path("offers/DECLARED")
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @ApplicationScoped
    @OfferProviders.WithDeclared
    public static class BehindDeclared extends Methods {
        @POST
        @Path("HEADER_KEY/{id}")
        @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
        @Transactional
        public Response headerKey() {
            return Offer.current().respond();
        }
    }

    @Path("offers/OPAQUE")
    @Idempotent(
            key = "#{id}",
            shared = true,
            replayOn = Declined.class,
            payload = {})
    @ApplicationScoped
    @OfferProviders.WithOpaque
    public static class BehindOpaque extends Methods {
        @POST
        @Path("HEADER_KEY/{id}")
        @Idempotent(type = KeyType.HEADER, anonymous = AnonymousAccess.ALLOW, replayOn = Declined.class)
        @Transactional
        public Response headerKey() {
            return Offer.current().respond();
        }

        @POST
        @Path("ALLOWING_GUESTS/{id}")
        @Idempotent(key = "#{id}", anonymous = AnonymousAccess.ALLOW)
        @Transactional
        public Response allowingGuests(@PathParam("id") String id) {
            return Offer.current().respond();
        }

        @POST
        @Path("PRIVATE/{id}")
        @Idempotent(key = "#{id}", replayOn = Declined.class)
        @Transactional
        public Response privateResponse(@PathParam("id") String id) {
            return Offer.current().respond();
        }

        @POST
        @Path("PRIVATE_RESULT/{id}")
        @Idempotent(key = "#{id}")
        @Transactional
        public Quote privateResult(@PathParam("id") String id) {
            return (Quote) Offer.current().run();
        }

        @POST
        @Path("PRIVATE_VOID/{id}")
        @Idempotent(key = "#{id}")
        @Transactional
        public void privateVoid(@PathParam("id") String id) {
            Offer.current().run();
        }

        @POST
        @Path("STAGE/{id}")
        @Idempotent(type = KeyType.HEADER, recovery = Recovery.RETRY)
        public CompletionStage<Response> stage() {
            return CompletableFuture.completedFuture(Offer.current().respond());
        }
    }

    @InterceptorBinding
    @Inherited
    @Retention(RetentionPolicy.RUNTIME)
    public @interface AfterCommit {}

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Guarded {}

    /** Is an undeclared interceptor outside the transaction. It withholds a secret only after the method has run. */
    @Guarded
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE + 100)
    public static class Guard {
        @AroundInvoke
        Object call(InvocationContext call) throws Exception {
            Object result = call.proceed();
            if (Offer.current().hasJustRun() && result.equals(new Prices.Articles(Set.of("secret")))) {
                throw RetryRules.failure(500);
            }
            return result;
        }
    }

    @InterceptorBinding
    @Retention(RetentionPolicy.RUNTIME)
    public @interface Logged {}

    /** Is an undeclared interceptor with an application's usual priority, which lies inside the transaction. */
    @Logged
    @Interceptor
    @Priority(Interceptor.Priority.APPLICATION)
    public static class Log {
        @AroundInvoke
        Object call(InvocationContext call) throws Exception {
            return call.proceed();
        }
    }

    /**
     * Runs outside the library's interceptors and the transaction, as an EJB container does. It is declared, so that it
     * counts as a part of the platform.
     */
    @AfterCommit
    @RepeatableProvider
    @Interceptor
    @Priority(Interceptor.Priority.PLATFORM_BEFORE)
    public static class Container {
        @AroundInvoke
        Object call(InvocationContext call) throws Exception {
            Object result = call.proceed();
            return Offer.current().committed(result);
        }
    }
}
