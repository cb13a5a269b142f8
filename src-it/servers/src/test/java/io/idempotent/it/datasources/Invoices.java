// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.datasources;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

import io.idempotent.Idempotent;

/** Has the name of another application's operation. */
@ApplicationScoped
public class Invoices {
    @Transactional
    @Idempotent(name = "on-order", key = "#{order}")
    public void bill(long order) {}
}
