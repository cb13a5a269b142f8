// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.stops;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A cart without items. */
@Entity
@Table(name = "cart")
public class PlainCart {
    @Id
    String id = UUID.randomUUID().toString();

    String name;

    protected PlainCart() {}

    PlainCart(String name) {
        this.name = name;
    }
}
