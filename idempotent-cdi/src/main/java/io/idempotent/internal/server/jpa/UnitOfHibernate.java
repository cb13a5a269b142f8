// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;

import io.idempotent.internal.server.Product;

/**
 * A factory of Hibernate, which has run its schema action before anybody can find it.
 *
 * <p>Products: Hibernate 6.6 and 7.2, Quarkus 3.33. Tests: {@code DroppedTablesTest}, {@code SharedTablesIT}.
 */
record UnitOfHibernate(Object factory) implements JpaUnit {
    private static final String CONNECTIONS = "org.hibernate.engine.jdbc.connections.spi.ConnectionProvider";

    @Override
    public String name() throws ReflectiveOperationException {
        return property("hibernate.persistenceUnitName").orElse("");
    }

    @Override
    public Optional<DataSource> datasource() throws ReflectiveOperationException {
        Object services = Product.call(factory, "getServiceRegistry");
        Class<?> role = Class.forName(CONNECTIONS, false, factory.getClass().getClassLoader());
        Object connections =
                services.getClass().getMethod("getService", Class.class).invoke(services, role);
        if (connections == null
                || !(Boolean) role.getMethod("isUnwrappableAs", Class.class).invoke(connections, DataSource.class)) {
            return Optional.empty();
        }
        return Optional.ofNullable(
                (DataSource) role.getMethod("unwrap", Class.class).invoke(connections, DataSource.class));
    }

    /** The standard property takes precedence. Only in Hibernate's own one does "create" drop the tables first. */
    @Override
    public boolean dropsTables() throws ReflectiveOperationException {
        Optional<String> standard = property(SCHEMA_ACTION);
        String action = standard.isPresent()
                ? standard.get()
                : property("hibernate.hbm2ddl.auto").orElse("");
        return Set.of("drop-and-create", "create-drop").contains(action)
                || (standard.isEmpty() && action.equals("create"));
    }

    @Override
    public List<String> tables() throws ReflectiveOperationException {
        List<Object> entities = new ArrayList<>();
        Object model = Product.call(factory, "getMappingMetamodel");
        model.getClass().getMethod("forEachEntityDescriptor", Consumer.class).invoke(model, (Consumer<Object>)
                entities::add);
        List<String> tables = new ArrayList<>();
        for (Object entity : entities) {
            tables.addAll(List.of((String[]) Product.call(entity, "getPropertySpaces")));
        }
        return tables;
    }

    @Override
    public List<String> loadScripts() throws ReflectiveOperationException {
        String lists = property(LOAD_SCRIPT).orElse("") + ","
                + property("hibernate.hbm2ddl.import_files").orElse("import.sql");
        return List.of(lists.split(","));
    }

    @Override
    public void evictCache() throws ReflectiveOperationException {
        Object cache = Product.call(factory, "getCache");
        Class.forName("jakarta.persistence.Cache", false, factory.getClass().getClassLoader())
                .getMethod("evictAll")
                .invoke(cache);
    }

    private Optional<String> property(String name) throws ReflectiveOperationException {
        Map<?, ?> properties = (Map<?, ?>) Product.call(factory, "getProperties");
        return Optional.ofNullable(properties.get(name))
                .map(value -> value.toString().strip());
    }
}
