// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.caller;

import java.security.Principal;
import java.util.Optional;
import java.util.function.Supplier;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.SecurityContext;

import io.idempotent.jaxrs.internal.platform.LazyAuthentication;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a request, as the server or a filter of the application has authenticated it. Keys, tokens, replays and
 * the console all ask this class, so that they agree with each other and with the resource method. The core jar turns
 * the principal into the name that owns a key, and prefers the application's {@code PrincipalResolver} for that.
 */
public final class Sender {
    private static final String ANY_USER = "**";

    private final Optional<SecurityContext> security;

    private Sender(@Nullable SecurityContext security) {
        this.security = Optional.ofNullable(security).map(LazyAuthentication::showIn);
    }

    public static Sender of(ContainerRequestContext request) {
        return new Sender(request.getSecurityContext());
    }

    public static Sender of(@Nullable SecurityContext security) {
        return new Sender(security);
    }

    /**
     * Makes a server that authenticates lazily do so before the next request filter runs. The sender is then known on
     * any thread, including an event loop. Only a request filter may call this method.
     */
    public static void authenticateBeforeNextFilter(ContainerRequestContext request) {
        Optional<SecurityContext> security = Optional.ofNullable(request.getSecurityContext());
        if (emptyIfThrown(() -> security.map(SecurityContext::getUserPrincipal)).isEmpty()) {
            LazyAuthentication.completeBeforeNextFilter(request);
        }
    }

    /**
     * Returns the sender's principal. It is empty for a guest, and for a sender whose credentials the server rejects. A
     * server that authenticates lazily does so now, unless this thread must not block.
     *
     * @throws RuntimeException if the application's {@code SecurityContext} throws, as it may for a guest
     */
    public Optional<Principal> principal() {
        Optional<Principal> known = readPrincipal();
        if (known.isPresent() || !LazyAuthentication.isPossible()) {
            return known;
        }
        LazyAuthentication.complete();
        return readPrincipal();
    }

    /** Returns whether a server that authenticates lazily may not have done so yet. This method never makes it do so. */
    boolean awaitsAuthentication() {
        return LazyAuthentication.isOn()
                && emptyIfThrown(() ->
                                security.map(LazyAuthentication::withoutWaiting).map(SecurityContext::getUserPrincipal))
                        .isEmpty();
    }

    /** Returns the name of the sender's principal, or "" if there is none or the {@code SecurityContext} throws. */
    String principalName() {
        return emptyIfThrown(() -> principal().map(Principal::getName)).orElse("");
    }

    /**
     * Returns whether the sender has a role. Every authenticated sender has the role {@code **}, but not every runtime
     * reports that.
     */
    public boolean hasRole(String role) {
        return role.equals(ANY_USER) ? principal().isPresent() : isInRole(role);
    }

    /** Returns whether the server reports a role. A server that authenticates lazily does so for this question. */
    public boolean isInRole(String role) {
        return security.filter(context -> context.isUserInRole(role)).isPresent();
    }

    private static <T> Optional<T> emptyIfThrown(Supplier<Optional<T>> lookup) {
        try {
            return lookup.get();
        } catch (RuntimeException guest) {
            return Optional.empty();
        }
    }

    private Optional<Principal> readPrincipal() {
        return security.map(SecurityContext::getUserPrincipal);
    }
}
