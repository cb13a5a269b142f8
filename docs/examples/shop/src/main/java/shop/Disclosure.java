// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import jakarta.enterprise.context.RequestScoped;

/** The flag by which a resource method tells {@link CostFilter} to hide the cost. */
@RequestScoped
public class Disclosure {
    private boolean isCostHidden;

    public void hideCost() {
        isCostHidden = true;
    }

    public boolean isCostHidden() {
        return isCostHidden;
    }
}
