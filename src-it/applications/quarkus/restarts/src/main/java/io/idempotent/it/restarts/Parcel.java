// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.restarts;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** An entity in the shared cache of every provider. */
@Entity
@Cacheable
public class Parcel {
    @Id
    long id;

    int weight;

    protected Parcel() {}

    Parcel(long id) {
        this.id = id;
    }

    void addWeight() {
        weight++;
    }
}
