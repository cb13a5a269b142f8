// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server.jpa;

import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The scripts with which a provider fills the tables that it has created, such as {@code import.sql}.
 *
 * <p>Products: Hibernate 6.6 and 7.2, EclipseLink 4.0 and 5.0. Test: {@code DroppedTablesTest}.
 */
public record LoadScripts(String text) {
    /** Matches an insert's table, and the text up to the next insert. */
    private static final Pattern INSERT =
            Pattern.compile("(?is)insert\\s+into\\s+([^\\s(]+)(.*?)(?=insert\\s+into|\\z)");

    private static final Pattern FURTHER_ROW = Pattern.compile("\\)\\s*,\\s*\\(");

    /** Reads those scripts of the unit that are resources of a module. */
    public static LoadScripts of(JpaUnit unit, List<ClassLoader> modules)
            throws ReflectiveOperationException, IOException {
        StringBuilder text = new StringBuilder();
        for (String name : unit.loadScripts()) {
            String resource = name.strip().replaceFirst("^/", "");
            Optional<URL> file = modules.stream()
                    .filter(any -> !resource.isEmpty())
                    .flatMap(module -> Stream.ofNullable(module.getResource(resource)))
                    .findFirst();
            if (file.isPresent()) {
                text.append(new String(PersistenceUnitFiles.read(file.get()), StandardCharsets.UTF_8));
            }
        }
        return new LoadScripts(text.toString());
    }

    /** Returns how many rows the scripts spell out for a table. An insert from a query counts as one. */
    public int countRows(String table) {
        return INSERT.matcher(text)
                .results()
                .filter(insert -> plainName(insert.group(1)).equalsIgnoreCase(plainName(table)))
                .mapToInt(insert ->
                        1 + (int) FURTHER_ROW.matcher(insert.group(2)).results().count())
                .sum();
    }

    private static String plainName(String table) {
        return table.replaceAll(".*\\.|[\"`\\[\\]]", "");
    }
}
