// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.QuarkusServer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assumptions.abort;

/** The common suite on the newest release of a major version. {@link QuarkusIT} has the tests of further extensions. */
abstract class NewestQuarkusSuite extends ServerSuite {
    NewestQuarkusSuite(int major) {
        super(new QuarkusServer("Quarkus " + major + " newest", "newest-" + major), Applications.program());
    }

    @Test
    @DisplayName("Flyway runs first")
    @Override
    void flyway() {
        abort("the application has no Flyway");
    }
}
