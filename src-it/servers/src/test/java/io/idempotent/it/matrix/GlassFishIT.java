// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.matrix;

import io.idempotent.it.archive.Applications;
import io.idempotent.it.archive.Ear;
import io.idempotent.it.server.DroppingServer;
import io.idempotent.it.server.GlassFishServer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class GlassFishIT extends ServerSuite {
    GlassFishIT() {
        super(new GlassFishServer("GlassFish"), Applications.wars());
    }

    @Test
    @Order(9)
    @DisplayName("rollback of a resource's transaction in an EAR")
    void rollbackCheckInAnEar() {
        Checkouts.assertInAnEar((DroppingServer) server(), "jdbc/__default");
    }

    @Test
    @Order(9)
    @DisplayName("EAR in the default layout")
    void defaultEarLayout() {
        Ear.assertDefaultLayoutDeduplicates((DroppingServer) server(), "jdbc/__default");
    }
}
