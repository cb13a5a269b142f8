// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package checkout;

import java.sql.SQLException;

import io.idempotent.junit.IdempotentTest;
import org.junit.jupiter.api.Test;

@IdempotentTest(settings = Reconciliation.NO_SCAN)
class SimulationTest extends WithSimulatedProvider {
    @Test
    void everyHistory_getsTheMoneyRight(Simulation simulation) throws SQLException {
        simulation.run(Long.getLong("seed", 1), Integer.getInteger("histories", Simulation.HISTORIES));
    }
}
