// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.util.Map;

import io.idempotent.testing.Application;
import io.idempotent.testing.StoreBean;
import org.junit.jupiter.api.Tag;

/** The application's own store, with {@code idempotent.store=custom}. */
@Tag("slow")
class CustomCallsTest extends IdempotentCallsContract {
    @Override
    Application start(Class<?>... beans) {
        return Application.start(
                Map.of("idempotent.store", "custom", "idempotent.max-result", "10000"),
                weld -> weld.addBeanClasses(beans).addBeanClass(StoreBean.class));
    }

    @Override
    boolean isDurable() {
        return true;
    }
}
