// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.calls.results;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.PrePersist;
import jakarta.persistence.PreUpdate;
import jakarta.persistence.Transient;
import jakarta.persistence.Version;

/** An entity, of which much is only known when it is written. */
@Entity
public class Purchase {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private Long id;

    private String number;

    @Version
    private int version;

    private LocalDateTime changedAt;

    /** What it replaces; loaded when it is asked for. */
    @ManyToOne(fetch = FetchType.LAZY)
    private Purchase former;

    /** Its declared type does not allow to build it again. */
    @Transient
    private Object mark;

    protected Purchase() {}

    Purchase(String number) {
        this.number = number;
    }

    @PrePersist
    @PreUpdate
    void stamp() {
        mark = number.startsWith("marked") ? Thread.State.NEW : null;
        changedAt = LocalDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MILLIS);
    }

    void replaces(Purchase other) {
        former = other;
    }

    public Purchase getFormer() {
        return former;
    }

    void rename(String other) {
        number = other;
    }

    public Object getMark() {
        return mark;
    }

    public Long getId() {
        return id;
    }

    public String getNumber() {
        return number;
    }

    public int getVersion() {
        return version;
    }

    public LocalDateTime getChangedAt() {
        return changedAt;
    }

    /** All of it. */
    String text() {
        return id + " " + number + " " + version + " " + changedAt;
    }
}
