// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package payments;

import jakarta.persistence.Entity;

import io.quarkus.hibernate.orm.panache.PanacheEntity;

/** A real customer would also have a salted hash of the password. */
@Entity
public class Customer extends PanacheEntity {
    public String email;
}
