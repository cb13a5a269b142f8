// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** One thing that has happened to an order. */
@Entity
public class Entry {
    @Id
    public String id = UUID.randomUUID().toString();

    public String orderNo;
    public String text;

    protected Entry() {}

    Entry(String orderNo, String text) {
        this.orderNo = orderNo;
        this.text = text;
    }
}
