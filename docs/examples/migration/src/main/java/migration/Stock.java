// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** This entity is in the shared cache, as every entity is at EclipseLink's defaults. */
@Entity
@Cacheable
public class Stock {
    @Id
    String article;

    int amount;

    protected Stock() {}

    Stock(String article) {
        this.article = article;
    }

    void addOne() {
        amount++;
    }
}
