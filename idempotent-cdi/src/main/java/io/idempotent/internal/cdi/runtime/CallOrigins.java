// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.runtime;

import java.security.Principal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.idempotent.internal.bridge.AuthorizationHeader;
import io.idempotent.internal.bridge.RequestSender;
import io.idempotent.internal.bridge.ResponseLimit;
import io.idempotent.internal.cdi.runtime.CallOrigin.Guest;
import io.idempotent.internal.cdi.runtime.CallOrigin.Job;
import io.idempotent.internal.cdi.runtime.CallOrigin.NamelessUser;
import io.idempotent.internal.cdi.runtime.CallOrigin.User;
import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.protocol.Transaction;
import io.idempotent.internal.server.ServerRequest;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Warnings;
import io.idempotent.internal.tx.ServerTransactions;

/** Asks the application's resolver, the request and the container for whom the calling thread works. Thread-safe. */
final class CallOrigins {
    private final CallerNames names;
    private final CdiLookup server;
    private final boolean hasPrincipalBean;
    private final Supplier<Optional<ServerRequest>> serverRequest;
    private final Supplier<Optional<Transaction>> transactions;

    /** The reply of the application's resolver. */
    private record Resolution(Optional<String> name, boolean hasThrown) {}

    CallOrigins(CallerNames names, CdiLookup server) {
        this.names = names;
        this.server = server;
        this.serverRequest = ServerRequest.finder(server.container());
        this.hasPrincipalBean = server.has(Principal.class);
        this.transactions = names.hasResolver() ? ServerTransactions.of(server) : Optional::empty;
    }

    /**
     * Finds the origin of the calling thread's work.
     *
     * @param sender the sender of the thread's JAX-RS request
     * @param keyOwner the name in the call's digest, if it has one; an empty string for guests
     */
    CallOrigin find(Optional<RequestSender> sender, Optional<String> keyOwner, Warnings warnings) {
        Resolution resolution = resolve(sender, keyOwner, warnings);
        if (resolution.name().isPresent()) {
            return new User(resolution.name().get(), Optional.empty());
        }
        if (sender.isPresent()) {
            return findInJaxRs(sender.get(), resolution, warnings);
        }
        return serverRequest
                .get()
                .map(request -> findInServer(request, resolution))
                .orElseGet(this::findOutsideRequest);
    }

    boolean isInServerRequest() {
        return serverRequest.get().isPresent();
    }

    private CallOrigin findInJaxRs(RequestSender sender, Resolution resolution, Warnings warnings) {
        return findUser(sender::principal)
                .or(() -> findNamelessUser(sender, warnings))
                .orElseGet(() -> new Guest(sender.credential(), resolution.hasThrown(), sender.responseLimit()));
    }

    private CallOrigin findInServer(ServerRequest request, Resolution resolution) {
        return findUser(request::user)
                .orElseGet(() -> new Guest(
                        request.header(AuthorizationHeader.NAME).flatMap(AuthorizationHeader::toCredential),
                        resolution.hasThrown(),
                        ResponseLimit.NONE));
    }

    private CallOrigin findOutsideRequest() {
        CallOrigin carried = CarriedCaller.current().origin().orElse(Job.UNSCHEDULED);
        if (carried instanceof User) {
            return carried;
        }
        Optional<String> scheduler = carried instanceof Job job ? job.scheduledBy() : Optional.empty();
        return findUserOfContainer()
                .filter(user -> !scheduler.equals(Optional.of(user.name())))
                .map(CallOrigin.class::cast)
                .orElse(carried);
    }

    /** The request's user comes before the container's, which {@code @RunAs} replaces with one name for all users. */
    private Optional<CallOrigin> findUser(Supplier<Optional<Principal>> ofRequest) {
        return readUser(ofRequest).or(this::findUserOfContainer).map(CallOrigin.class::cast);
    }

    private static Optional<User> readUser(Supplier<Optional<Principal>> principal) {
        return emptyIfThrown(() -> principal.get().flatMap(User::of));
    }

    Optional<User> findUserOfContainer() {
        return hasPrincipalBean ? emptyIfThrown(() -> server.read(Principal.class, User::of)) : Optional.empty();
    }

    private static Optional<NamelessUser> findNamelessUser(RequestSender sender, Warnings warnings) {
        return emptyIfThrown(sender::principal)
                .filter(principal -> isNameless(principal, warnings))
                .map(_ -> new NamelessUser(sender.credential().orElseGet(sender::describeRequest)));
    }

    private static boolean isNameless(Principal principal, Warnings warnings) {
        return emptyIfThrown(() -> Optional.of(CallerNames.isNameless(principal, warnings)))
                .orElse(true);
    }

    private Resolution resolve(Optional<RequestSender> sender, Optional<String> keyOwner, Warnings warnings) {
        return keyOwner.isPresent() && isReplyOfResolver(keyOwner.get(), sender)
                ? new Resolution(keyOwner.filter(name -> !name.isEmpty()), false)
                : askResolver(warnings);
    }

    /**
     * Returns whether the resolver has certainly supplied a key's owner, so that it need not be asked twice. If it knows
     * no user, the key has a principal's name, which a namesake or all callers of a {@code @RunAs} bean can have, too.
     */
    private boolean isReplyOfResolver(String keyOwner, Optional<RequestSender> sender) {
        Predicate<User> isOwner = user -> user.name().equals(keyOwner);
        return names.hasResolver()
                && readUser(() -> sender.flatMap(RequestSender::principal))
                        .filter(isOwner)
                        .isEmpty()
                && CarriedCaller.current().user().filter(isOwner).isEmpty()
                && findUserOfContainer().filter(isOwner).isEmpty();
    }

    /**
     * Asks the resolver in the caller's transaction. Outside of it, the resolver could miss a new user, whose result
     * would then go to anyone. It could also wait for a second connection, or for a row that the caller has locked.
     */
    private Resolution askResolver(Warnings warnings) {
        Optional<Transaction> active = transactions.get().filter(Transaction::isActive);
        Resolution reply;
        try {
            reply = new Resolution(names.askResolver(), false);
        } catch (RuntimeException guestOrFailure) {
            reply = new Resolution(Optional.empty(), true);
        }
        if (active.isPresent() && !active.get().isActive()) {
            warnings.reject(
                    Message.RESOLVER_ROLLS_BACK,
                    "the PrincipalResolver has marked the caller's transaction for rollback, as an exception of an EJB"
                            + " or a @Transactional bean does even if it is caught. Let that bean return no name for"
                            + " an anonymous user, or give it NOT_SUPPORTED");
        }
        return reply;
    }

    /** A resolver, a security context or a container may throw if there is no user, or no request. */
    private static <T> Optional<T> emptyIfThrown(Supplier<Optional<T>> lookup) {
        try {
            return lookup.get();
        } catch (RuntimeException noUser) {
            return Optional.empty();
        }
    }
}
