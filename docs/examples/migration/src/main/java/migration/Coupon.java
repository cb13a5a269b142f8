// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** An order has at most one coupon, which the primary key enforces. */
@Entity
public class Coupon {
    @Id
    public String orderNo;

    @Version
    public int version;

    public int uses;

    protected Coupon() {}

    Coupon(String orderNo) {
        this.orderNo = orderNo;
    }

    void use() {
        uses++;
    }
}
