// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row that a program updates, and that is read through the provider's shared cache, if it has one. */
@Entity
public class Stock {
    @Id
    String orderNo = "";

    private int sold;

    void sell() {
        sold++;
    }

    int sold() {
        return sold;
    }
}
