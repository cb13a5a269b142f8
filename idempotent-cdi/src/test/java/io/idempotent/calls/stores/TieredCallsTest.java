// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.util.Map;

import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.RedisProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;

/** Redis in front of the database. */
@OnDatabases
@Tag("slow")
class TieredCallsTest extends SqlCallsTest {

    private RedisProcess redis;

    @Override
    Application start(Class<?>... beans) {
        redis = RedisProcess.started();
        return Application.start(
                database,
                Map.of(
                        "idempotent.datasource",
                        "default",
                        "idempotent.redis.address",
                        redis.address(),
                        "idempotent.max-result",
                        "10000",
                        "idempotent.suppress-checks",
                        "job:735"),
                beans);
    }

    @Override
    @AfterParameterizedClassInvocation(injectArguments = false)
    void stopApplication() {
        super.stopApplication();
        redis.close();
    }
}
