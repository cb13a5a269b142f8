// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Tells at the end of a build what ran, from the reports that Surefire and Failsafe have written since it began. */
public final class Summary {
    private static final int SLOWEST = 3;

    private Summary() {}

    /** A class of tests, in one of the runs of its module. */
    private record Report(String run, String type, int tests, int failures, int errors, int skipped, double seconds) {}

    /**
     * Prints a line for each run.
     *
     * @param arguments the directory of the project, when the build began, what Maven was asked for, and in which phase this
     *     is: the summary comes with the last one
     */
    public static void main(String... arguments) throws IOException {
        boolean wasAskedForTestsAlone = List.of(arguments[2].split("\\W+")).contains("test");
        if (wasAskedForTestsAlone == arguments[3].equals("test")) {
            List<Report> reports = reports(Path.of(arguments[0]), Instant.parse(arguments[1]));
            if (!reports.isEmpty()) {
                print(reports);
            }
            Duration time = Duration.between(Instant.parse(arguments[1]), Instant.now());
            System.out.printf("Total time: %d:%02d min%n", time.toMinutes(), time.toSecondsPart());
        }
    }

    private static void print(List<Report> reports) {
        Map<String, List<Report>> runs =
                reports.stream().collect(Collectors.groupingBy(Report::run, TreeMap::new, Collectors.toList()));
        runs.forEach((run, classes) -> System.out.printf(
                "%s, in %d classes and %.0f s: %s%n",
                tests(classes),
                classes.size(),
                classes.stream().mapToDouble(Report::seconds).sum(),
                run));
        System.out.println(reports.stream()
                .sorted(Comparator.comparingDouble(Report::seconds).reversed())
                .limit(SLOWEST)
                .map(slow -> String.format("%s %.0f s", slow.type().replaceAll(".*\\.", ""), slow.seconds()))
                .collect(Collectors.joining(", ", "Longest: ", "")));
        System.out.println(tests(reports));
    }

    /** In Surefire's words, which programs that judge a build look for. */
    private static String tests(List<Report> classes) {
        return String.format(
                "Tests run: %d, Failures: %d, Errors: %d, Skipped: %d",
                classes.stream().mapToInt(Report::tests).sum(),
                classes.stream().mapToInt(Report::failures).sum(),
                classes.stream().mapToInt(Report::errors).sum(),
                classes.stream().mapToInt(Report::skipped).sum());
    }

    private static List<Report> reports(Path project, Instant since) throws IOException {
        try (Stream<Path> files = Files.find(
                project,
                6,
                (file, attributes) -> file.getFileName().toString().matches("TEST-.*\\.xml")
                        && !attributes.lastModifiedTime().toInstant().isBefore(since))) {
            return files.map(file -> report(project, file)).toList();
        }
    }

    private static Report report(Path project, Path file) {
        Path run = project.relativize(file.getParent());
        try (InputStream in = Files.newInputStream(file)) {
            XMLStreamReader suite = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            suite.nextTag();
            String type = suite.getAttributeValue(null, "name");
            double seconds = Double.parseDouble(suite.getAttributeValue(null, "time"));
            // Surefire's own sums leave out runs of parameterized classes.
            List<String> elements = new ArrayList<>();
            while (suite.hasNext()) {
                if (suite.next() == XMLStreamConstants.START_ELEMENT) {
                    elements.add(suite.getLocalName());
                }
            }
            return new Report(
                    run.getParent().getParent() + ", " + run.getFileName(),
                    type,
                    Collections.frequency(elements, "testcase"),
                    Collections.frequency(elements, "failure"),
                    Collections.frequency(elements, "error"),
                    Collections.frequency(elements, "skipped"),
                    seconds);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        } catch (XMLStreamException broken) {
            throw new IllegalStateException(file + " is no report", broken);
        }
    }
}
