// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package shop;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Stands in for what a job writes. Each run leaves one row. */
@Entity
public class Report {
    @Id
    String id;

    String topic;

    LocalDateTime writtenAt;

    protected Report() {}

    Report(String topic) {
        this.id = UUID.randomUUID().toString();
        this.topic = topic;
        this.writtenAt = LocalDateTime.now(ZoneOffset.UTC);
    }
}
