// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources.declared;

import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;

/** Injects the server's default datasource without naming it. */
@ApplicationScoped
public class Bare {
    @Resource
    DataSource database;
}
