// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.server.OpenLibertyServer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Order(4)
class OpenLibertyIT extends RedeploySuite {
    OpenLibertyIT() {
        super(new OpenLibertyServer("Open Liberty"), Applications.wars());
    }

    @Test
    @Order(9)
    @DisplayName("rollback of a resource's transaction in an EAR")
    void rollbackCheckInAnEar() {
        Checkouts.assertInAnEar(server(), "java:comp/DefaultDataSource");
    }
}
