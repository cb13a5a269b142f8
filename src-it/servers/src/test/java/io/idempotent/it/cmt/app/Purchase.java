// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.cmt.app;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** An entity that the server weaves, and that gets its version during the commit. */
@Entity
public class Purchase {

    @Id
    private String id = UUID.randomUUID().toString();

    @Version
    private int version;

    public String getId() {
        return id;
    }

    public int getVersion() {
        return version;
    }
}
