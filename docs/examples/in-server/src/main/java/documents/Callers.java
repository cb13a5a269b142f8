// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.util.Map;
import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;

import io.idempotent.spi.PrincipalResolver;

/** Stands for the application's own authentication. It has two users to try it with. */
@ApplicationScoped
public class Callers implements PrincipalResolver {
    private static final Map<String, String> USERS = Map.of("secret-of-ann", "ann", "secret-of-bob", "bob");

    @Inject
    HttpServletRequest request;

    @Override
    public Optional<String> principal() {
        return Optional.ofNullable(request.getHeader("X-Api-Key")).map(USERS::get);
    }
}
