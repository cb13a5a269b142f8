// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import java.security.Principal;

import jakarta.enterprise.context.ApplicationScoped;

/** Stands in for the server's principal, without which a method with includePrincipal fails deployment. */
@ApplicationScoped
class Login implements Principal {
    private volatile String user = "anonymous";

    void as(String name) {
        user = name;
    }

    @Override
    public String getName() {
        return user;
    }
}
