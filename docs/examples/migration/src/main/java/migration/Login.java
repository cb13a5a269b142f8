// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.enterprise.context.RequestScoped;

/** The user of the current request. */
@RequestScoped
public class Login {
    private String userId;

    /** Returns null for an anonymous caller. */
    public String userId() {
        return userId;
    }

    public void setUserId(String userId) {
        this.userId = userId;
    }
}
