// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.server;

import java.nio.file.Path;

import io.idempotent.it.ClassArchive;
import io.idempotent.testing.Jdk;

/** The tested releases of Payara Micro. Only {@code -Pfull} downloads the older one. */
public enum Payara {
    V6("payara-micro-6"),
    V7("payara-micro");

    private final String part;

    Payara(String part) {
        this.part = part;
    }

    String version() {
        return BuildOutputs.version(part);
    }

    public Path jar() {
        return BuildOutputs.directory(part + ".jar");
    }

    public Jdk jdk() {
        return this == V6 ? Jdk.oldestSupported() : Jdk.own();
    }

    ClassArchive classArchive() {
        return ClassArchive.of(part, jdk().home());
    }
}
