// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class CurrentSchemaTest {
    /** The driver of Db2 pads a short name to eight characters. */
    @ParameterizedTest
    @CsvSource({"'SHOP    ', SHOP", "'MY SHOP', 'MY SHOP'", ","})
    void name_hasNoPadding(String ofDriver, String expected) throws SQLException {
        Connection connection = (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, none) -> ofDriver);

        assertThat(CurrentSchema.of(connection)).isEqualTo(expected);
    }
}
