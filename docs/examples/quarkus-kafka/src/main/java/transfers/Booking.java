// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package transfers;

import java.math.BigDecimal;
import java.util.UUID;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of the ledger. */
@Entity
@Table(name = "ledger")
public class Booking {
    @Id
    @GeneratedValue
    UUID id;

    @Column(name = "order_no", length = 64)
    String number;

    @Column(precision = 19, scale = 4, nullable = false)
    BigDecimal amount;

    protected Booking() {}

    Booking(String number, BigDecimal amount) {
        this.number = number;
        this.amount = amount;
    }
}
