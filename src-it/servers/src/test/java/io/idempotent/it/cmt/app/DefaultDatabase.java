// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;

/** The ledger of the documentation injects its datasource in tests. */
@Dependent
public class DefaultDatabase {
    @Produces
    @Resource(lookup = "java:comp/DefaultDataSource")
    DataSource database;
}
