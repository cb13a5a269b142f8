// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources;

import jakarta.ejb.Stateless;

import io.idempotent.IdempotencyDatasource;
import io.idempotent.Idempotent;
import io.idempotent.it.scenarios.lending.Lending;

/** An EJB that knows the datasource {@code loans} by a second name, which the application defines. */
@Stateless
@IdempotencyDatasource("java:app/jdbc/fines")
public class Cashier {
    @Idempotent(name = "fine", key = "#{id}")
    public String fine(String id) {
        return Lending.write("loans", id);
    }
}
