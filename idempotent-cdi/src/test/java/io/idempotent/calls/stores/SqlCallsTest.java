// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.stores;

import java.util.Map;

import io.idempotent.testing.Application;
import io.idempotent.testing.OnDatabases;
import io.idempotent.testing.TestDatabase;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

/** The database alone. */
@OnDatabases
class SqlCallsTest extends IdempotentCallsContract {

    @Parameter
    TestDatabase database;

    @Override
    @BeforeParameterizedClassInvocation(injectArguments = false)
    void startApplication() {
        super.startApplication();
    }

    @Override
    @AfterParameterizedClassInvocation(injectArguments = false)
    void stopApplication() {
        super.stopApplication();
    }

    @Override
    Application start(Class<?>... beans) {
        return Application.start(
                database,
                Map.of(
                        "idempotent.datasource",
                        "default",
                        "idempotent.max-result",
                        "10000",
                        "idempotent.suppress-checks",
                        "job:735"),
                beans);
    }

    @Override
    boolean isDurable() {
        return true;
    }
}
