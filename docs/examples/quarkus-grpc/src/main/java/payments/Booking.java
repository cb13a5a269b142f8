// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

/** A booked payment. No constraint of its table stops a duplicate. */
@Entity
public class Booking {
    @Id
    @GeneratedValue
    UUID id;

    String account;
    long cents;

    protected Booking() {}

    Booking(String account, long cents) {
        this.account = account;
        this.cents = cents;
    }
}
