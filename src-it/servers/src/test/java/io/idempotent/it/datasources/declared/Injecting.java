// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources.declared;

import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;

/** Injects the datasource that the {@code web.xml} defines. */
@ApplicationScoped
public class Injecting {
    public static final String NAME = "java:app/jdbc/shop";

    @Resource(lookup = NAME)
    DataSource database;
}
