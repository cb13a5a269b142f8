// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Stereotype;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.Suspended;
import jakarta.ws.rs.core.Response;

import io.smallrye.common.annotation.Blocking;

/** The ways in which a CDI bean can be a transactional resource. None of these resources is idempotent itself. */
public final class CheckoutResources {
    private CheckoutResources() {}

    /** Only its resource methods are transactional. */
    @Path("checkout-method")
    @Dependent
    public static class OnMethod {
        @Inject
        Checkout checkout;

        @Inject
        SubResource sub;

        @Inject
        OnClass other;

        @POST
        @Transactional
        public Response serve(String request) {
            return checkout.serve(request);
        }

        @POST
        @Path("delegating")
        @Transactional
        public Response delegating(String request) {
            return other.serve(request);
        }

        @POST
        @Path("stage")
        @Transactional
        @Blocking // A current Quarkus would run this method on its event loop, where it begins no transaction.
        public CompletionStage<Response> stage(String request) {
            return CompletableFuture.completedFuture(checkout.serve(request));
        }

        @POST
        @Path("suspended")
        @Transactional
        public void suspended(String request, @Suspended AsyncResponse later) {
            later.resume(checkout.serve(request));
        }

        @Path("sub")
        public SubResource locate() {
            return sub;
        }
    }

    /** It has no {@code @Path}. */
    @ApplicationScoped
    public static class SubResource {
        @Inject
        Checkout checkout;

        @POST
        @Transactional
        public Response serve(String request) {
            return checkout.serve(request);
        }
    }

    /** All its methods are transactional, and Quarkus also intercepts the call from one to the other. */
    @Path("checkout-class")
    @RequestScoped
    @Transactional
    public static class OnClass {
        @Inject
        Checkout checkout;

        @POST
        public Response serve(String request) {
            return checkout.serve(stripped(request));
        }

        String stripped(String request) {
            return request.strip();
        }
    }

    /** Declares a transactional resource method for its subclass. */
    public abstract static class BaseWithMethod {
        @Inject
        Checkout checkout;

        @POST
        @Transactional
        public Response serve(String request) {
            return checkout.serve(request);
        }
    }

    /** Inherits its resource method. */
    @Path("checkout-inherited-method")
    @RequestScoped
    public static class InheritedMethod extends BaseWithMethod {}

    /** Makes the methods of its subclass transactional. */
    @Transactional
    public abstract static class TransactionalBase {
        @Inject
        Checkout checkout;
    }

    /** Inherits {@code @Transactional}. */
    @Path("checkout-inherited-annotation")
    @RequestScoped
    public static class InheritedAnnotation extends TransactionalBase {
        @POST
        public Response serve(String request) {
            return checkout.serve(request);
        }
    }

    /** Declares a resource method without a transaction. */
    public abstract static class PlainBase {
        @Inject
        Checkout checkout;

        @POST
        public Response serve(String request) {
            return checkout.serve(request);
        }
    }

    /** Carries {@code @Transactional}. */
    @Stereotype
    @Transactional
    @RequestScoped
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.TYPE)
    public @interface Boundary {}

    /** Its stereotype makes an inherited method transactional. */
    @Path("checkout-stereotype")
    @Boundary
    public static class Stereotyped extends PlainBase {}

    /** Has the annotations of the resource method. */
    public interface Api {
        @POST
        Response serve(String request);
    }

    /** Its method has no JAX-RS annotation of its own. */
    @Path("checkout-interface")
    @RequestScoped
    public static class Implementation implements Api {
        @Inject
        Checkout checkout;

        @Override
        @Transactional
        public Response serve(String request) {
            return checkout.serve(request);
        }
    }
}
