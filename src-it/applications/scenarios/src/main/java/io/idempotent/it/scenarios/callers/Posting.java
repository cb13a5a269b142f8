// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.callers;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of the business table. Nothing in the table prevents a second row for an item. */
@Entity
@Table(name = "posting")
public class Posting {
    @Id
    String id = UUID.randomUUID().toString();

    String item = "";
}
