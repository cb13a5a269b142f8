// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package documents;

import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

@Entity
public class Document {
    @Id
    public String id = UUID.randomUUID().toString();

    public String title;

    protected Document() {}

    Document(String title) {
        this.title = title;
    }
}
