// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.spi.TenantResolver;
import org.eclipse.microprofile.jwt.JsonWebToken;

/** Reads the tenant from a claim of MicroProfile JWT. */
@ApplicationScoped
public class JwtTenants implements TenantResolver {
    @Inject
    JsonWebToken token;

    @Override
    public Optional<String> tenant() {
        Object claim = token.claim("tenant").orElseThrow(() -> new IllegalStateException("The token has no tenant"));
        return Optional.of(claim instanceof jakarta.json.JsonString text ? text.getString() : claim.toString());
    }
}
