// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.releases;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The public types outside the packages named {@code internal}, as {@code javap} prints them.
 *
 * @param members the public and protected members by their type's declaration
 */
record Api(SortedMap<String, List<String>> members) {
    private static final String INDENT = "  ";

    static Api of(Path... jars) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-protected", "-constants"));
        for (Path jar : jars) {
            try (JarFile file = new JarFile(jar.toFile())) {
                file.stream()
                        .map(JarEntry::getName)
                        .filter(name -> name.endsWith(".class") && !name.contains("/internal/"))
                        .forEach(name -> arguments.add("jar:" + jar.toUri() + "!/" + name));
            }
        }
        StringWriter listing = new StringWriter();
        PrintWriter out = new PrintWriter(listing);
        int status = ToolProvider.findFirst("javap").orElseThrow().run(out, out, arguments.toArray(String[]::new));
        assertThat(status).as("javap: %s", listing).isZero();
        return parse(listing.toString());
    }

    /** Reads the output of {@code javap}, or that of {@link #text()}. */
    static Api parse(String listing) {
        SortedMap<String, List<String>> types = new TreeMap<>();
        List<String> members = new ArrayList<>();
        for (String line : listing.lines().toList()) {
            if (line.startsWith(INDENT)) {
                members.add(line.strip());
            } else {
                members = new ArrayList<>();
                if (line.startsWith("public ")) {
                    types.put(line.replace(" {", ""), members);
                }
            }
        }
        return new Api(types);
    }

    String text() {
        return members.entrySet().stream()
                .flatMap(type -> Stream.concat(
                        Stream.of(type.getKey()),
                        type.getValue().stream().sorted().map(INDENT::concat)))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    /** Returns the declarations that a later API has changed or removed, and the methods that it obliges users to add. */
    List<String> breaksIn(Api later) {
        List<String> breaks = new ArrayList<>();
        for (Map.Entry<String, List<String>> type : members.entrySet()) {
            List<String> released = type.getValue();
            List<String> current = later.members.get(type.getKey());
            if (current == null) {
                breaks.add("changed or removed: " + type.getKey());
                continue;
            }
            released.stream()
                    .filter(member -> !current.contains(member))
                    .forEach(member -> breaks.add("changed or removed: " + member + " in " + type.getKey()));
            current.stream()
                    .filter(member -> member.contains(" abstract ") && !released.contains(member))
                    .forEach(member -> breaks.add("added without a body: " + member + " in " + type.getKey()));
        }
        return breaks;
    }
}
