// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.ejb;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The effect that each program must have once. */
@Entity
public class Purchase {
    @Id
    String id = UUID.randomUUID().toString();

    String orderNo = "";
}
