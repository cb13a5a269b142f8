// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.quarkus;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Has a table in the schema of each tenant. */
@Entity
public class Entry {
    @Id
    UUID id = UUID.randomUUID();
}
