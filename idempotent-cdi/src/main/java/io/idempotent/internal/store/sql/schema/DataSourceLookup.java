// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.schema;

import java.util.Optional;
import java.util.regex.Pattern;
import javax.sql.DataSource;

import io.idempotent.internal.support.settings.ServerLookup;

/** Resolves the value of {@code idempotent.datasource}. */
public final class DataSourceLookup {
    private static final Pattern OF_APPLICATION = Pattern.compile("java:(app|module|comp/env)/");

    private DataSourceLookup() {}

    /**
     * Looks up a datasource by a JNDI name or the {@code @Named} value of a bean. The name {@code default} selects the
     * only DataSource bean. A name that could be either is looked up in JNDI if no bean has it.
     */
    static Optional<DataSource> find(ServerLookup server, String name) {
        if (isJndiName(name)) {
            return server.jndi(DataSource.class, name);
        }
        return name.equals("default")
                ? server.bean(DataSource.class)
                : server.bean(DataSource.class, name).or(() -> server.jndi(DataSource.class, name));
    }

    /** Returns whether a name can belong only to a JNDI resource, and not to a bean. */
    public static boolean isJndiName(String name) {
        return name.startsWith("java:") || name.contains("/");
    }

    /**
     * Returns whether the application itself may define this JNDI name, so that it may not be bound yet. Payara binds a
     * WAR's names only after CDI has started.
     */
    static boolean mayBeBoundLater(String name) {
        return isOfApplication(name) || name.startsWith("java:global/");
    }

    /** Returns whether a name is in one of the application's own JNDI namespaces. */
    static boolean isOfApplication(String name) {
        return OF_APPLICATION.matcher(name).lookingAt();
    }
}
