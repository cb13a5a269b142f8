// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.scenarios.tasks;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import jakarta.xml.bind.annotation.XmlTransient;

/** An entity with public fields, as Quarkus applications write it. Quarkus generates accessors for those fields. */
@Entity
@Table(name = "note")
public class Note {
    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    public Long id;

    @Version
    public int version;

    public String title;

    @XmlTransient
    public String pin;

    /** This looks like a field that Quarkus has changed, but the application has hidden it. */
    @XmlTransient
    protected String code;

    public String getCode() {
        return code;
    }

    public void setCode(String code) {
        this.code = code;
    }

    /** EclipseLink does not notice it if another class assigns the field. */
    void rename(String newTitle) {
        title = newTitle;
    }
}
