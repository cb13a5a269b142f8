// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.it.bench;

/** A page of the documentation into which the benchmark writes its figures. */
enum Page {
    /** Has the figures that help a user to decide. */
    MANUAL("operations/performance.md"),

    /** Has the figures that only maintainers need. */
    INTERNALS("internals/benchmark.md");

    private final String path;

    Page(String path) {
        this.path = path;
    }

    /** Returns its path below the directory {@code docs}. */
    String path() {
        return path;
    }
}
