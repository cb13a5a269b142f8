// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.warehouse.app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of the table {@code stock}. It has no version, so only the library's lock protects it. */
@Entity
@Table(name = "stock")
public class Article {
    @Id
    private String article = "";

    private int total;

    /** Returns the new total. */
    int addOne() {
        return ++total;
    }

    @Override
    public String toString() {
        return article;
    }
}
