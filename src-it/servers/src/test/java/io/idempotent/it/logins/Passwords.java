// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.security.enterprise.credential.Credential;
import jakarta.security.enterprise.credential.UsernamePasswordCredential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;

import io.idempotent.it.scenarios.logins.Account;

/** Checks the passwords of {@link BasicApplication}. */
@ApplicationScoped
public class Passwords implements IdentityStore {
    @Override
    public CredentialValidationResult validate(Credential credential) {
        UsernamePasswordCredential given = (UsernamePasswordCredential) credential;
        return Account.withPassword(given.getPasswordAsString())
                .filter(account -> account.userName().equals(given.getCaller()))
                .map(account -> new CredentialValidationResult(account.userName(), account.roles()))
                .orElse(CredentialValidationResult.INVALID_RESULT);
    }
}
