// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks.ends;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import jakarta.persistence.CascadeType;
import jakarta.persistence.CollectionTable;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.OneToMany;
import jakarta.persistence.Table;
import jakarta.persistence.Version;

/** An entity whose id the application assigns, so that no JPA provider inserts it before the flush. */
@Entity
@Table(name = "cart")
public class Cart {
    @Id
    private String id = UUID.randomUUID().toString();

    @Version
    private int version;

    private String name;

    /** The table rejects a negative amount. */
    private int amount;

    @OneToMany(mappedBy = "cart", cascade = CascadeType.ALL)
    private List<CartItem> items = new ArrayList<>();

    @ElementCollection
    @CollectionTable(name = "cart_fee")
    private List<CartFee> fees = new ArrayList<>();

    protected Cart() {}

    Cart(String name, int amount) {
        this.name = name;
        this.amount = amount;
    }

    public int getVersion() {
        return version;
    }

    public int getAmount() {
        return amount;
    }

    public List<CartItem> getItems() {
        return items;
    }

    public List<CartFee> getFees() {
        return fees;
    }

    void raiseAmount() {
        amount++;
    }

    @Override
    public String toString() {
        return name + " " + id;
    }
}
