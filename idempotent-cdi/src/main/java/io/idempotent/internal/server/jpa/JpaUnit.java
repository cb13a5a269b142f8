// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/**
 * A persistence unit as its provider runs it. Unlike a {@code persistence.xml}, it shows what the server and the active
 * profile have added. Each method throws if the provider's version lacks a member that it needs.
 *
 * <p>Products: Hibernate 6.6 and 7.2, EclipseLink 4.0 and 5.0. Tests: {@code DroppedTablesTest}, {@code SharedCacheTest}.
 */
public sealed interface JpaUnit permits UnitOfHibernate, UnitOfEclipseLink {
    String SCHEMA_ACTION = "jakarta.persistence.schema-generation.database.action";
    String LOAD_SCRIPT = "jakarta.persistence.sql-load-script-source";

    String name() throws ReflectiveOperationException;

    /** Returns empty if the unit gets its connections in another way, for example from a JDBC URL. */
    Optional<DataSource> datasource() throws ReflectiveOperationException;

    /** Returns whether the unit is set to drop and create its tables at this start. The drop can still fail. */
    boolean dropsTables() throws ReflectiveOperationException;

    /** Returns false if the provider still waits for the unit's first use, and has not run its schema action. */
    default boolean isStarted() throws ReflectiveOperationException {
        return true;
    }

    /** Returns the tables of the entities of a started unit, as they are written in SQL. */
    List<String> tables() throws ReflectiveOperationException;

    /** Returns the names of the resources with which the provider fills new tables, if those resources exist. */
    List<String> loadScripts() throws ReflectiveOperationException;

    /** Makes the provider read each entity of its shared cache from the database again. */
    void evictCache() throws ReflectiveOperationException;
}
