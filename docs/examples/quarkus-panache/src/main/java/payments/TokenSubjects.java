// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.util.Optional;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

import io.idempotent.spi.PrincipalResolver;
import org.eclipse.microprofile.jwt.JsonWebToken;

/** Identifies a caller by the token's issuer and subject, because a user's name is neither unique nor stable. */
@ApplicationScoped
public class TokenSubjects implements PrincipalResolver {
    @Inject
    JsonWebToken token;

    @Override
    public Optional<String> principal() {
        return Optional.ofNullable(token.getSubject()).map(subject -> token.getIssuer() + " " + subject);
    }
}
