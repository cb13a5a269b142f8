// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.reports;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Tells at the end of a build what ran, and what is left. */
public final class Summary {
    private static final int SLOWEST = 3;

    private Summary() {}

    /**
     * Prints a line for each directory of reports.
     *
     * @param arguments the directory of the project, when the build began, and {@code tier=} with the value of {@code tests.tier}
     */
    public static void main(String... arguments) throws IOException {
        Path project = Path.of(arguments[0]);
        List<Report> reports = Report.below(project, Instant.parse(arguments[1]));
        if (reports.isEmpty()) {
            return;
        }
        reports.stream()
                .collect(Collectors.groupingBy(
                        report -> project.relativize(report.file().getParent()), TreeMap::new, Collectors.toList()))
                .forEach((run, classes) ->
                        System.out.printf("%s, in %d classes: %s%n", tests(classes), classes.size(), run));
        System.out.println(reports.stream()
                .sorted(Comparator.comparingDouble(Report::seconds).reversed())
                .limit(SLOWEST)
                .map(slow -> String.format("%s %.0f s", slow.type().replaceAll(".*\\.", ""), slow.seconds()))
                .collect(Collectors.joining(", ", "Longest: ", "")));
        System.out.println(tests(reports));
        if (arguments[2].equals("tier=fast")) {
            System.out.println("For the other databases, RESTEasy and the slow tests, run: mvn -Pfull verify");
        }
    }

    /** In Surefire's words, which programs that judge a build look for. */
    private static String tests(List<Report> classes) {
        List<String> results = classes.stream()
                .flatMap(report -> report.cases().stream())
                .map(Report.Case::result)
                .toList();
        return String.format(
                "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d",
                results.size(),
                Collections.frequency(results, "failure"),
                Collections.frequency(results, "error"),
                Collections.frequency(results, "skipped"));
    }
}
