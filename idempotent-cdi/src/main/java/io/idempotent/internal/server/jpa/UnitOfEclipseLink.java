// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;

import io.idempotent.internal.server.Product;

/**
 * A unit in EclipseLink's registry. The registry has no factory, so this class uses the session behind the factories.
 *
 * <p>Products: EclipseLink 4.0 and 5.0, Payara 7.2026, Open Liberty 26.0. Tests: {@code DroppedTablesTest},
 * {@code SharedCacheTest}, {@code SharedTablesIT}.
 *
 * @param setup the unit's {@code EntityManagerSetupImpl}
 */
record UnitOfEclipseLink(Object setup) implements JpaUnit {
    private static final String OUTPUT = "eclipselink.ddl-generation.output-mode";

    @Override
    public String name() throws ReflectiveOperationException {
        return (String) askInfo("getPersistenceUnitName");
    }

    /** Returns false while the registry has a unit that is still being prepared, has failed, or was closed. */
    boolean isAlive() {
        try {
            return isStarted() || (Boolean) Product.call(setup, "isPredeployed");
        } catch (ReflectiveOperationException otherVersion) {
            // The next call fails, too, and its caller warns of that.
            return true;
        }
    }

    ClassLoader loader() throws ReflectiveOperationException {
        return (ClassLoader) askInfo("getClassLoader");
    }

    @Override
    public Optional<DataSource> datasource() throws ReflectiveOperationException {
        boolean isJta = askInfo("getTransactionType").toString().equals("JTA");
        return Optional.ofNullable((DataSource) askInfo(isJta ? "getJtaDataSource" : "getNonJtaDataSource"));
    }

    @Override
    public boolean dropsTables() throws ReflectiveOperationException {
        Map<?, ?> effective = properties();
        Object standard = effective.get(SCHEMA_ACTION);
        if (standard != null) {
            return standard.equals("drop-and-create");
        }
        // At a deployment, Payara has the statements written to a script, which it runs itself. At a restart, it sets
        // the output to "none".
        return "drop-and-create-tables".equals(effective.get("eclipselink.ddl-generation"))
                && !"none".equalsIgnoreCase(String.valueOf(effective.get(OUTPUT)))
                && !"sql-script".equals(((Map<?, ?>) askInfo("getProperties")).get(OUTPUT));
    }

    @Override
    public List<String> tables() throws ReflectiveOperationException {
        Object platform = Product.call(session(), "getDatasourcePlatform");
        List<String> tables = new ArrayList<>();
        for (Object descriptor : ((Map<?, ?>) Product.call(session(), "getDescriptors")).values()) {
            for (Object table : (List<?>) Product.call(descriptor, "getTables")) {
                tables.add((String) table.getClass()
                        .getMethod("getQualifiedNameDelimited", load("internal.databaseaccess.DatasourcePlatform"))
                        .invoke(table, platform));
            }
        }
        return tables;
    }

    @Override
    public List<String> loadScripts() throws ReflectiveOperationException {
        return properties().get(LOAD_SCRIPT) instanceof String name ? List.of(name) : List.of();
    }

    /** Does what EclipseLink's {@code jakarta.persistence.Cache} does in {@code evictAll}. */
    @Override
    public void evictCache() throws ReflectiveOperationException {
        if (isStarted()) {
            Product.call(Product.call(session(), "getIdentityMapAccessor"), "invalidateAll");
        }
    }

    @Override
    public boolean isStarted() throws ReflectiveOperationException {
        return (Boolean) Product.call(setup, "isDeployed");
    }

    private Object session() throws ReflectiveOperationException {
        return Product.call(setup, "getSession");
    }

    /** Only a started session has the properties, and then also those that the server has added. */
    private Map<?, ?> properties() throws ReflectiveOperationException {
        return (Map<?, ?>) (isStarted() ? Product.call(session(), "getProperties") : askInfo("getProperties"));
    }

    /** Calls the {@code PersistenceUnitInfo} through its interface, because a server's class may not be public. */
    private Object askInfo(String method) throws ReflectiveOperationException {
        Method getter = setup.getClass().getMethod("getPersistenceUnitInfo");
        return getter.getReturnType().getMethod(method).invoke(getter.invoke(setup));
    }

    private Class<?> load(String name) throws ReflectiveOperationException {
        return Class.forName(
                "org.eclipse.persistence." + name, false, session().getClass().getClassLoader());
    }
}
