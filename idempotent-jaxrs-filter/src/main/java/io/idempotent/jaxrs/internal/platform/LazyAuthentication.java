// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.platform;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.SecurityContext;

import io.idempotent.internal.server.Product;
import io.idempotent.jaxrs.internal.config.OptionalClasses;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Makes Quarkus authenticate the current request. With {@code quarkus.http.auth.proactive=false}, the
 * {@code SecurityContext} has no principal until something asks for the request's identity. Quarkus remembers the
 * result, so a request is authenticated only once, and asking costs nothing with proactive authentication.
 *
 * <p>A failed authentication is ignored here, and the sender stays a guest. A webhook may carry a token that only its
 * method can verify. A method that does ask for the identity gets the remembered failure from Quarkus.
 */
@Workaround(product = "Quarkus REST, RESTEasy Classic on Quarkus", versions = "3.33", test = "LoginsIT#quarkusLazy")
public final class LazyAuthentication {
    /**
     * The name of the bean that holds the request's identity. CDI's {@code Principal} would not do, because an
     * application can replace it, and because its producer for OIDC throws for an opaque token.
     */
    private static final String ASSOCIATION = "io.quarkus.security.identity.CurrentIdentityAssociation";

    private static final Optional<Class<?>> ASSOCIATION_TYPE =
            OptionalClasses.find(ASSOCIATION, LazyAuthentication.class);

    private LazyAuthentication() {}

    /** Returns whether the runtime is one that can authenticate lazily. */
    public static boolean isPossible() {
        return ASSOCIATION_TYPE.isPresent();
    }

    /** Returns whether the application has switched lazy authentication on. */
    public static boolean isOn() {
        return isPossible()
                && !ConfigProvider.getConfig()
                        .getOptionalValue("quarkus.http.auth.proactive", Boolean.class)
                        .orElse(true);
    }

    /** Returns a context that shows only what is known already, and that starts no authentication. */
    public static SecurityContext withoutWaiting(SecurityContext security) {
        return security instanceof IdentityContext(SecurityContext servlet) ? servlet : security;
    }

    /** Warns if the runtime is a version of Quarkus that lacks a name which this class needs. */
    public static void checkNames() {
        new Product("Quarkus", "with lazy authentication, users count as anonymous, and can share their keys")
                .expect(
                        LazyAuthentication.class.getClassLoader(),
                        "io.quarkus.security.identity.SecurityIdentity",
                        List.of(ASSOCIATION + "#getIdentity", ASSOCIATION + "#getDeferredIdentity"));
    }

    /** Waits until the request is authenticated. On an event loop, Quarkus refuses to wait, and nothing happens. */
    public static void complete() {
        awaitIdentity();
    }

    /** Returns a context that shows the result of a lazy authentication. Most contexts do that by themselves. */
    public static SecurityContext showIn(SecurityContext security) {
        return isPossible() ? IdentityContext.around(security) : security;
    }

    /** Returns the request's {@code SecurityIdentity}, or empty if Quarkus rejects the credentials or cannot wait. */
    static Optional<Object> awaitIdentity() {
        try {
            return findAssociation().map(association -> call(association, "getIdentity"));
        } catch (RuntimeException rejectedOrOnEventLoop) {
            return Optional.empty();
        }
    }

    /**
     * Authenticates the request before its next filter runs. On an event loop, the request is suspended meanwhile, so
     * that no thread waits.
     */
    public static void completeBeforeNextFilter(ContainerRequestContext request) {
        if (EventLoopRequest.isOnEventLoop(request)) {
            findAssociation()
                    .map(LazyAuthentication::begin)
                    .filter(authentication -> !authentication.isDone())
                    .ifPresent(authentication -> new QuarkusRequest(request).continueAfter(authentication));
        } else {
            complete();
            IdentityContext.install(request);
        }
    }

    private static CompletableFuture<?> begin(Object association) {
        try {
            Object uni = call(association, "getDeferredIdentity");
            return (CompletableFuture<?>) call(uni, "subscribeAsCompletionStage");
        } catch (RuntimeException rejected) {
            return CompletableFuture.failedFuture(rejected);
        }
    }

    /** Returns empty if the application has no security extension. */
    private static Optional<Object> findAssociation() {
        return ASSOCIATION_TYPE
                .<Instance<?>>map(type -> CDI.current().select(type))
                .filter(Instance::isResolvable)
                .map(Instance::get);
    }

    static Object call(Object target, String method) {
        return Runtimes.read(target, List.of(method)).orElseThrow();
    }
}
