// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.calls;

import jakarta.enterprise.context.ApplicationScoped;

/** Stands in for your application's knowledge of the current user. */
@ApplicationScoped
public class Visitor {
    private volatile boolean isStaff;

    public boolean isStaff() {
        return isStaff;
    }

    public void setStaff(boolean isStaff) {
        this.isStaff = isStaff;
    }
}
