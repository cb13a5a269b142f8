// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.spi.PrincipalResolver;

/**
 * Names the caller whom the application has authenticated itself.
 *
 * <p>The request filter {@link ApiKeys} puts the user into a request-scoped bean, from which this resolver reads it. If
 * the result is empty and the request has no principal, the caller is anonymous.
 */
@ApplicationScoped
public class Callers implements PrincipalResolver {
    @Inject
    Login login; // This @RequestScoped bean has the user whom a request filter has authenticated.

    @Override
    public Optional<String> principal() {
        return Optional.ofNullable(login.userId());
    }
}
