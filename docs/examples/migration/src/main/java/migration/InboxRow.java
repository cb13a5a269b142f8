// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package migration;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** A row of the table with which the consumer has so far recognized duplicates. */
@Entity
public class InboxRow {
    @Id
    String eventId;

    protected InboxRow() {}

    InboxRow(String eventId) {
        this.eventId = eventId;
    }
}
