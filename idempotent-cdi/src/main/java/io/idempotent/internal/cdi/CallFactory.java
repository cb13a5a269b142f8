// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.security.Principal;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import io.idempotent.AnonymousAccess;
import io.idempotent.IdempotencyException;
import io.idempotent.KeyInvalidException;
import io.idempotent.KeyType;
import io.idempotent.Refusal;
import io.idempotent.internal.key.CanonicalValue;
import io.idempotent.internal.key.CollisionWarnings;
import io.idempotent.internal.key.DigestEncoder;
import io.idempotent.internal.key.KeyTemplate.CallKey;
import io.idempotent.internal.operation.Call;
import io.idempotent.internal.operation.Definition;
import io.idempotent.internal.operation.Operation;
import io.idempotent.internal.platform.ServerNames;
import io.idempotent.internal.settings.Message;
import io.idempotent.internal.settings.ServerLookup;
import io.idempotent.internal.settings.Settings;
import io.idempotent.internal.settings.Warnings;
import io.idempotent.internal.store.KeyText;
import io.idempotent.spi.Digest;
import io.idempotent.spi.KeyedRequest;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.spi.Reservation;
import io.idempotent.spi.TenantResolver;
import org.jspecify.annotations.Nullable;

/**
 * Creates each {@link Call}, which is identified by its operation, its key, its tenant and, if needed, its principal.
 */
final class CallFactory {
    private static final int LONGEST_TENANT = 100;

    /**
     * The principal that all unauthenticated requests share if anonymous access is allowed. It cannot collide with an
     * authenticated caller, whose name is never blank.
     */
    private static final String EVERYONE = "";

    /**
     * The operation name that messages use for a token request. The name in the request is chosen by the client, and
     * must not appear in a message.
     */
    private static final String TOKEN_ENDPOINT = "idempotent/token";

    private final Warnings tokenWarnings = new Warnings(TOKEN_ENDPOINT, List.of());
    private final Optional<TenantResolver> tenants;
    private final Optional<PrincipalResolver> application;
    private final ServerLookup server;
    private final Stores stores;
    private final boolean allowsAnonymousRequests;
    private final boolean storesKeys;
    private final TenantCheck tenantCheck;
    private final CollisionWarnings collisions = new CollisionWarnings();

    CallFactory(CdiLookup server, Settings settings, Stores stores) {
        this.stores = stores;
        this.tenants = server.bean(TenantResolver.class);
        this.application = server.bean(PrincipalResolver.class);
        this.server = server;
        this.allowsAnonymousRequests = settings.http().allowAnonymous();
        this.storesKeys = settings.records().storesKeys();
        this.tenantCheck = new TenantCheck(tenants, server);
    }

    TenantCheck tenantCheck() {
        return tenantCheck;
    }

    /** Creates the call of an idempotent method, with the key and the payload that its arguments contain. */
    Call call(Operation operation, @Nullable Object[] arguments) {
        return call(
                operation,
                operation.keys().read(operation.name(), operation.definition().type(), arguments));
    }

    Call call(Operation operation, CallKey key) {
        String name = operation.name();
        if (!operation.isAsync()) {
            CdiLookup.rejectEventLoop(name);
        }
        collisions.check(name, key, operation.warnings()::once);
        Optional<String> tenant = tenant(name);
        Optional<String> principal = operation.definition().includePrincipal() && !key.isMissing()
                ? Optional.of(principal(name))
                : Optional.empty();
        if (key.isMissing()) {
            // A call without a key gets a random digest. Otherwise two such calls would derive the same keys for
            // downstream systems, and a nested call would be taken for a part of the enclosing call.
            Digest random = DigestEncoder.digest(
                    tenant,
                    principal,
                    name,
                    List.of(CanonicalValue.text(UUID.randomUUID().toString())));
            return new Call(
                    stores.forTenant(operation, tenant).withoutRecords(),
                    random,
                    key.payload(),
                    origin(tenant, name, key.text()));
        }
        Digest digest = DigestEncoder.digest(tenant, principal, name, key.parts());
        return new Call(stores.forTenant(operation, tenant), digest, key.payload(), origin(tenant, name, key.text()))
                .comparedByName(key.payloadByName());
    }

    /**
     * Creates the call for an HTTP request. If the key is a one-time token, it may be used once in total, for any
     * operation. So the operation's name is left out of the digest, which identifies the record, and is a part of the
     * fingerprint instead.
     */
    Call call(Operation operation, KeyedRequest request) {
        String name = operation.name();
        CollisionWarnings.checkRequestKey(request.key(), operation.warnings()::once);
        Optional<String> tenant = tenant(name);
        Digest digest = DigestEncoder.digest(
                tenant,
                Optional.of(request.principal()),
                operation.definition().type() == KeyType.TOKEN ? "" : name,
                List.of(CanonicalValue.text(request.key())));
        return new Call(
                stores.forTenant(operation, tenant),
                digest,
                request.fingerprint(),
                origin(tenant, name, request.key()),
                Definition.longer(operation.definition().retention(), request.retention()),
                request.usableUntil());
    }

    private Reservation.Origin origin(Optional<String> tenant, String operation, String key) {
        return new Reservation.Origin(tenant, operation, storesKeys ? key : KeyText.NOT_STORED);
    }

    Optional<String> tenant(String operation) {
        Optional<String> tenant = tenants.flatMap(TenantResolver::tenant);
        if (tenant.filter(name -> name.length() > LONGEST_TENANT).isPresent()) {
            throw new KeyInvalidException(operation, "tenant", "has more than " + LONGEST_TENANT + " characters");
        }
        return tenant;
    }

    boolean hasTenants() {
        return tenants.isPresent();
    }

    /** Returns whether the application or the container can identify the caller of a method. */
    boolean namesCallers() {
        return application.isPresent() || server.bean(Principal.class).isPresent();
    }

    /**
     * Returns the name of a method's caller, from the application's {@link PrincipalResolver} or else from the
     * container.
     */
    private String principal(String operation) {
        return application()
                .or(() -> server.bean(Principal.class).flatMap(CallFactory::name))
                .orElseThrow(() -> anonymous(operation));
    }

    /**
     * Returns the name of a request's sender, from the application's {@link PrincipalResolver} or else from the
     * server's authentication. An anonymous sender is rejected unless anonymous access is allowed.
     */
    String sender(Optional<Operation> requested, Optional<Principal> authenticated) {
        String operation = requested.map(Operation::name).orElse(TOKEN_ENDPOINT);
        Optional<String> known = application().or(() -> authenticated.flatMap(CallFactory::name));
        if (known.isEmpty() && authenticated.filter(ServerNames::lacksName).isPresent()) {
            rejectNameless(requested.map(Operation::warnings).orElse(tokenWarnings), authenticated.get());
        }
        AnonymousAccess access =
                requested.map(found -> found.definition().anonymous()).orElse(AnonymousAccess.DEFAULT);
        boolean allowsAnonymous =
                access == AnonymousAccess.DEFAULT ? allowsAnonymousRequests : access == AnonymousAccess.ALLOW;
        if (known.isEmpty() && !allowsAnonymous) {
            throw anonymous(operation);
        }
        return known.orElse(EVERYONE);
    }

    private static void rejectNameless(Warnings warnings, Principal principal) {
        warnings.reject(
                Message.NAMELESS_PRINCIPAL,
                "the request gets no keys of its own, because its principal has no name, and users would share them."
                        + " Return the user's id from getName() of "
                        + principal.getClass().getName()
                        + ", or from a PrincipalResolver bean. For a guest, return null from getUserPrincipal()");
    }

    private static IdempotencyException anonymous(String operation) {
        return IdempotencyException.of(
                Refusal.ANONYMOUS,
                operation,
                "keys are scoped to the caller, who is not authenticated; the call was rejected before it ran."
                        + " Authenticate the caller, or identify it with a PrincipalResolver bean."
                        + " A principal needs a getName() that is not blank.",
                null);
    }

    private Optional<String> application() {
        return application.flatMap(PrincipalResolver::principal).filter(ServerNames::isAuthenticated);
    }

    private static Optional<String> name(Principal principal) {
        return Optional.ofNullable(principal.getName()).filter(ServerNames::isAuthenticated);
    }
}
