// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.util.Map;

import io.idempotent.testing.Application;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;

/** Redis alone. */
@Tag("slow")
class RedisCallsTest extends IdempotentCallsContract {
    private final RedisProcess redis = RedisProcess.started();

    @Override
    Application start(Class<?>... beans) {
        return Application.start(
                Map.of("idempotent.redis.address", redis.address(), "idempotent.max-result", "10000"), beans);
    }

    @AfterAll
    void stopRedis() {
        redis.close();
    }

    @Override
    boolean isDurable() {
        return false;
    }
}
