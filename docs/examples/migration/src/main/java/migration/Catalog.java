// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.sql.SQLException;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import jakarta.transaction.Transactional.TxType;

/** Reads the second datasource. */
@ApplicationScoped
public class Catalog {
    @Resource(lookup = "jdbc/catalog")
    DataSource database;

    public int price() {
        try (var connection = database.getConnection();
                var query = connection.prepareStatement("SELECT 5");
                var rows = query.executeQuery()) {
            rows.next();
            return rows.getInt(1);
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Transactional(TxType.NOT_SUPPORTED)
    public int priceOutsideTransaction() {
        return price();
    }
}
