// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.logins;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import jakarta.security.enterprise.credential.Credential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStore;
import jakarta.security.enterprise.identitystore.IdentityStoreHandler;

/**
 * Replaces the handler of GlassFish 8.0.5, with which every login fails. Its Soteria 4.0.2 gives two of its beans the
 * same id; see https://github.com/eclipse-ee4j/soteria/issues/417.
 */
@Dependent
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
public class OwnStoreHandler implements IdentityStoreHandler {
    @Inject
    Instance<IdentityStore> stores;

    @Override
    public CredentialValidationResult validate(Credential credential) {
        return stores.stream()
                .map(store -> store.validate(credential))
                .filter(result -> result.getStatus() == CredentialValidationResult.Status.VALID)
                .findFirst()
                .orElse(CredentialValidationResult.INVALID_RESULT);
    }
}
