// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.guarantee.kit;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PostUpdate;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

@Entity
@Table(name = "sale")
public class Sale {
    @Id
    String id = "";

    int sold;

    transient @Nullable Runnable atUpdate;

    @PostUpdate
    void runCallback() {
        if (atUpdate != null) {
            atUpdate.run();
        }
    }

    int sold() {
        return sold;
    }

    void sell() {
        sold++;
    }
}
