// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.util.Set;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.authentication.mechanism.http.BasicAuthenticationMechanismDefinition;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;

/** A customer and an employee to try the shop with. Replace this class with your own authentication. */
@ApplicationScoped
@BasicAuthenticationMechanismDefinition(realmName = "shop")
public class Users implements IdentityStore {
    public CredentialValidationResult validate(UsernamePasswordCredential login) {
        if (login.compareTo("sam", "secret")) {
            return new CredentialValidationResult("sam", Set.of("staff"));
        }
        return login.compareTo("ann", "secret")
                ? new CredentialValidationResult("ann", Set.of("customer"))
                : CredentialValidationResult.INVALID_RESULT;
    }
}
