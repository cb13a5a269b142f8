// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus.shutdown;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The id needs no database, so Hibernate inserts this entity only when it flushes. */
@Entity
public class Booking {
    @Id
    UUID id = UUID.randomUUID();

    String name = "";

    protected Booking() {}

    Booking(String name) {
        this.name = name;
    }
}
