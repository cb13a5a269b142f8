// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

/** An order, as its customer sees it. */
@Entity
public class CustomerOrder {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'");

    @Id
    @GeneratedValue
    Long id;

    String customer;
    String contents;
    String address;
    LocalDateTime placedAt;

    protected CustomerOrder() {}

    /** The address is null if the customer collects the order. */
    CustomerOrder(String customer, String contents, String address) {
        this.customer = customer;
        this.contents = contents;
        this.address = address;
        this.placedAt = LocalDateTime.now(ZoneOffset.UTC);
    }

    public Long getId() {
        return id;
    }

    public String getContents() {
        return contents;
    }

    public String getAddress() {
        return address;
    }

    public String getTime() {
        return TIME.format(placedAt);
    }

    public String getConfirmation() {
        return "Order " + id + " is placed: " + contents + ".";
    }
}
