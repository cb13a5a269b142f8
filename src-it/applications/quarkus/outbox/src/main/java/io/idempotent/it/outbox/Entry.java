// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.outbox;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** One effect for one order. */
@Entity
@Table(name = "journal")
public class Entry {
    @Id
    String id = UUID.randomUUID().toString();

    String kind = "";
    String subject = "";

    protected Entry() {}

    Entry(String kind, String subject) {
        this.kind = kind;
        this.subject = subject;
    }
}
