// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.remedies;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The members of a bean {@code Desk}, or a whole file if the text declares that class. A line {@code package other;} starts a class
 * {@code Base} in another package. The code calls {@code ran()} for its effect, and has the constant {@code NAME}, which no other program has.
 *
 * <p>Lines that start with {@code !} are directives, and the last one of a name counts:
 *
 * <ul>
 *   <li>{@code class}: the declaration of {@code Desk};
 *   <li>{@code set name=value}: a setting, or none if the value is empty;
 *   <li>{@code javac}: the compiler's option;
 *   <li>{@code alone}: its beans would change other programs;
 *   <li>{@code call}: a statement that calls {@code desk} with {@code id}; {@code none} if the program can only be deployed here;
 *   <li>{@code runs}: the effects of calls with the ids a, a and b;
 *   <li>{@code outcome}: how each of them ends.
 * </ul>
 *
 * @param name its package
 * @param common the imports and directives of all programs
 * @param text its own lines
 */
public record Program(String name, String common, String text) implements Catalog.Proof {
    private static final String OTHER_PACKAGE = "package other;";

    /** The last value of a directive. */
    public Optional<String> directive(String directive) {
        return directives(directive).reduce((first, second) -> second);
    }

    private Stream<String> directives(String directive) {
        return (common + text)
                .lines()
                .filter(line -> (line + " ").startsWith("! " + directive + " "))
                .map(line -> line.substring(directive.length() + 2).strip());
    }

    Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        directives("set")
                .map(setting -> setting.replace("PACKAGE", name).split("=", 2))
                .forEach(setting -> settings.put(setting[0], setting[1]));
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    /** Whether it can be deployed together with other programs. */
    boolean isOrdinary() {
        return directive("alone").isEmpty() && settings().equals(new Program(name, common, "").settings());
    }

    Optional<String> call() {
        return directive("call").filter(call -> !call.equals("none"));
    }

    /** The text of each file, by its path. */
    Map<String, String> sources() {
        List<String> units = List.of(code(text).split(OTHER_PACKAGE, -1));
        String own = units.get(0);
        String directory = name.replace('.', '/');
        String imports = code(common) + "import static " + name + ".Probe.*;\n";
        String head = "package " + name + ";\n" + imports;
        Map<String, String> sources = new HashMap<>();
        if (units.size() > 1) {
            sources.put(directory + "/other/Base.java", "package " + name + ".other;\n" + imports + units.get(1));
            head += "import " + name + ".other.Base;\n";
        }
        sources.put(
                directory + "/Desk.java",
                head + (own.contains("class Desk") ? own : directive("class").orElseThrow() + " {\n" + own + "}"));
        sources.put(directory + "/Probe.java", head + """
                public class Probe {
                    public static final String NAME = "%s";
                    public static int runs;
                    public static int ran() { return ++runs; }
                    public static void call(Desk desk, String id) throws Exception { %s; }
                }
                """.formatted(name, call().orElse("")));
        return sources;
    }

    private static String code(String text) {
        return text.lines().filter(line -> !line.startsWith("! ")).collect(Collectors.joining("\n", "", "\n"));
    }
}
