// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench.war;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row of the table that a purchase reads five times, and updates once. */
@Entity
public class Article {
    @Id
    private int id;

    private int price;
    private int sold;

    public int getId() {
        return id;
    }

    public int getPrice() {
        return price;
    }

    public int getSold() {
        return sold;
    }

    void sellOne() {
        sold++;
    }
}
