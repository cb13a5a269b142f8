// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.archive.shop;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

import org.hibernate.annotations.TenantId;

/** Has one table for all tenants. */
@Entity
public class SharedEntry {
    @Id
    UUID id = UUID.randomUUID();

    @TenantId
    String tenant = "";
}
