// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.shapes;

import java.util.concurrent.atomic.AtomicBoolean;

import jakarta.enterprise.context.RequestScoped;

/** What a method tells a filter or a writer of its request. The next response uses it up. */
@RequestScoped
public class Audience {
    private final AtomicBoolean isPublic = new AtomicBoolean();

    public void setPublic() {
        isPublic.set(true);
    }

    public boolean takePublic() {
        return isPublic.getAndSet(false);
    }
}
