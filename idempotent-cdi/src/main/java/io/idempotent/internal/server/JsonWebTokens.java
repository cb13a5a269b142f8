// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.security.Principal;
import java.util.Optional;

import io.idempotent.internal.support.types.DeclaredTypes;
import io.idempotent.internal.support.types.PerClass;

/**
 * Reads a principal that is a MicroProfile JWT, an API that the server may lack.
 *
 * <p>Products: MicroProfile JWT 2.1. Test: {@code LoginsIT}.
 */
public final class JsonWebTokens {
    private static final String TOKEN = "org.eclipse.microprofile.jwt.JsonWebToken";

    private static final PerClass<Optional<Class<?>>> TOKEN_INTERFACES =
            new PerClass<>(type -> DeclaredTypes.hierarchy(type).stream()
                    .filter(each -> each.getName().equals(TOKEN))
                    .findFirst());

    private JsonWebTokens() {}

    /**
     * Returns the issuer and the subject, which identify a user. In a token without a subject, the name takes its place.
     * It is empty if the principal is no token, or has neither.
     */
    public static Optional<String> issuerAndSubject(Principal user) {
        return TOKEN_INTERFACES.get(user.getClass()).flatMap(token -> readClaims(token, user));
    }

    private static Optional<String> readClaims(Class<?> token, Principal user) {
        try {
            Object issuer = token.getMethod("getIssuer").invoke(user);
            return Optional.ofNullable(token.getMethod("getSubject").invoke(user))
                    .or(() -> Optional.ofNullable(user.getName())
                            .filter(name -> issuer != null && ServerNames.isAuthenticated(name))
                            .map(name -> "\n" + name))
                    .map(subject -> issuer + "\n" + subject);
        } catch (ReflectiveOperationException unreadable) {
            return Optional.empty();
        }
    }
}
