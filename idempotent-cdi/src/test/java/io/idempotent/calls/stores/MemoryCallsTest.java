// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.util.Map;

import io.idempotent.testing.Application;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class MemoryCallsTest extends IdempotentCallsContract {
    @Override
    Application start(Class<?>... beans) {
        return Application.start(Map.of("idempotent.store", "memory", "idempotent.max-result", "10000"), beans);
    }

    @Override
    boolean isDurable() {
        return false;
    }
}
