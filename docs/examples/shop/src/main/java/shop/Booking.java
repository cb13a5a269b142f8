// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.math.BigDecimal;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

@Entity
public class Booking {
    @Id
    @GeneratedValue
    Long id;

    @Column(length = 64)
    String orderNo;

    @Column(precision = 19, scale = 4)
    BigDecimal amount;

    protected Booking() {}

    Booking(String orderNo, BigDecimal amount) {
        this.orderNo = orderNo;
        this.amount = amount;
    }
}
