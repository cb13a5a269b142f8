// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

import io.idempotent.internal.support.settings.ServerLookup;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A JNDI name needs neither a prefix nor a slash, so a persistence unit can name a datasource like a bean. */
class DataSourceLookupTest {
    private final DataSource bean = new JdbcDataSource();
    private final DataSource resource = new JdbcDataSource();

    private record Server(Map<String, Object> beans, Map<String, Object> resources) implements ServerLookup {
        @Override
        public <T> Optional<T> bean(Class<T> type) {
            return Optional.empty();
        }

        @Override
        public <T> Optional<T> bean(Class<T> type, String name) {
            return Optional.ofNullable(beans.get(name)).map(type::cast);
        }

        @Override
        public <T> Optional<T> jndi(Class<T> type, String name) {
            return Optional.ofNullable(resources.get(name)).map(type::cast);
        }

        @Override
        public boolean has(Class<?> type) {
            return false;
        }

        @Override
        public boolean hasInstance(Class<?> type) {
            return false;
        }
    }

    @Test
    void plainName_isFoundInJndi() {
        Server server = new Server(Map.of(), Map.of("shopDS", resource));

        assertThat(DataSourceLookup.find(server, "shopDS")).containsSame(resource);
    }

    @Test
    void bean_comesBeforeAResourceOfItsName() {
        Server server = new Server(Map.of("shopDS", bean), Map.of("shopDS", resource));

        assertThat(DataSourceLookup.find(server, "shopDS")).containsSame(bean);
    }
}
