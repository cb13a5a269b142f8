// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql;

import java.util.Arrays;
import java.util.List;

/**
 * The changes to the tables since the first release, in their order. A released script never changes. A migration only
 * adds what older nodes can ignore, and the library also works without it. The library inspects the tables to see
 * whether a migration has run, so it does not matter which tool ran it.
 */
public enum Migration {
    FINGERPRINT_BY_NAME(
            2,
            List.of("fingerprint_by_name", "of_method"),
            "a retry is rejected if a release has added a component to its payload, or reordered its components, and a change of an operation's name is not reported");

    private final int number;

    @SuppressWarnings("ImmutableEnumChecker") // the list and its strings are immutable
    private final List<String> columns;

    private final String withoutIt;

    Migration(int number, List<String> columns, String withoutIt) {
        this.number = number;
        this.columns = columns;
        this.withoutIt = withoutIt;
    }

    static Migration numbered(int number) {
        return Arrays.stream(values())
                .filter(each -> each.number == number)
                .findFirst()
                .orElseThrow();
    }

    public String script() {
        return "migration-" + number + ".sql";
    }

    /** Returns the names of the columns that this migration adds to the reservation table. */
    public List<String> columns() {
        return columns;
    }

    /** Returns the part of a warning that describes what goes wrong until this migration has run. */
    public String withoutIt() {
        return withoutIt;
    }
}
