// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package tenants;

import jakarta.enterprise.context.RequestScoped;

/** Stands in for your authentication, which knows the tenant of a request. */
@RequestScoped
public class SignedInUser {
    private String tenant;

    public void signIn(String tenant) {
        this.tenant = tenant;
    }

    public String tenant() {
        if (tenant == null) {
            throw new IllegalStateException("Nobody has signed in");
        }
        return tenant;
    }
}
