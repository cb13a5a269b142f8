// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import org.h2.tools.RunScript;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** An empty database in memory, behind a pool whose connections join the thread's transaction. */
final class H2Database {
    private static final int CONNECTIONS = 200;

    /** H2 reserves these words, which mappings for other databases use as names of tables and columns. */
    private static final String USUAL_NAMES = ";NON_KEYWORDS=USER,KEY,VALUE,YEAR,MONTH,DAY,HOUR,MINUTE,SECOND";

    private final AgroalDataSource pool;

    H2Database(KitOptions options) {
        String url =
                "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1" + (options.isDefault() ? "" : USUAL_NAMES);
        try {
            pool = AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier()
                    .connectionPoolConfiguration(settings -> settings.maxSize(CONNECTIONS)
                            .acquisitionTimeout(Duration.ofSeconds(30))
                            .transactionIntegration(Transactions.forPool())
                            .connectionFactoryConfiguration(connections -> connections.jdbcUrl(url))));
        } catch (SQLException failure) {
            throw new IllegalStateException("The test database did not start", failure);
        }
    }

    DataSource source() {
        return pool;
    }

    void run(String script) {
        URL file = Thread.currentThread().getContextClassLoader().getResource(script.replaceFirst("^/", ""));
        if (file == null) {
            throw new ExtensionConfigurationException(
                    "The script " + script + " is not on the class path; put it into src/test/resources");
        }
        try (Reader text = new InputStreamReader(file.openStream(), StandardCharsets.UTF_8);
                Connection connection = pool.getConnection()) {
            RunScript.execute(connection, text);
        } catch (IOException | SQLException failure) {
            throw new ExtensionConfigurationException("The script " + script + " failed on H2", failure);
        }
    }

    /** The database ends with the pool's last connection. */
    void close() {
        try (pool;
                Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("SET DB_CLOSE_DELAY 0");
        } catch (SQLException failure) {
            throw new IllegalStateException("The test database did not stop", failure);
        }
    }
}
