// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package cookbook.tenants;

import java.sql.SQLException;
import javax.sql.DataSource;

import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** {@code @IdempotentTest} has one database and no JNDI, so this test creates the producer and its pools itself. */
class RoutingPoolsTest {
    @Test
    void connection_isOfTheCurrentTenantsDatabase() throws Exception {
        var pools = new RoutingPools() {
            @Override
            DataSource pool(String tenant) {
                return database(tenant);
            }
        };
        pools.resolver = new CurrentTenant();
        DataSource routing = pools.routing();

        assertEquals("ACME", CurrentTenant.callAs("acme", () -> databaseName(routing)));
        assertEquals("GLOBEX", CurrentTenant.callAs("globex", () -> databaseName(routing)));
        assertThrows(IllegalStateException.class, () -> databaseName(routing));
    }

    private static DataSource database(String name) {
        var database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + name);
        return database;
    }

    private static String databaseName(DataSource database) throws SQLException {
        try (var connection = database.getConnection()) {
            return connection.getCatalog();
        }
    }
}
