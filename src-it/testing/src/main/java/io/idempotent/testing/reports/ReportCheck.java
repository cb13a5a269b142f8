// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testing.reports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Fails if a test has no report, or was skipped for a reason that is not listed. It asks JUnit which tests there are, and not
 * Maven, so that a mistake in a POM cannot hide one. It runs with the class path of the tests.
 */
public final class ReportCheck {
    private ReportCheck() {}

    /**
     * Prints the problems, and exits with 1 if there are any.
     *
     * @param arguments the list of skips, the directory of the reports, and optionally a directory of test classes, all of
     *     whose tests must have run
     */
    public static void main(String... arguments) throws IOException {
        List<Report> reports = Report.below(Path.of(arguments[1]));
        Set<String> problems = new TreeSet<>(unlistedSkips(reports, Files.readAllLines(Path.of(arguments[0]))));
        if (arguments.length > 2) {
            problems.addAll(unreported(reports, Path.of(arguments[2])));
        }
        problems.forEach(System.out::println);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    static Set<String> unreported(List<Report> reports, Path classes) {
        Set<String> types =
                reports.stream().map(report -> topLevel(report.type())).collect(Collectors.toCollection(TreeSet::new));
        Set<String> methods = new TreeSet<>();
        reports.stream().flatMap(report -> report.cases().stream()).forEach(test -> {
            types.add(topLevel(test.type()));
            methods.add(topLevel(test.type()) + "#" + test.method());
        });
        Set<String> missing = new TreeSet<>();
        for (TestIdentifier test : discover(classes)) {
            Object source = test.getSource().orElse(null);
            if (source instanceof ClassSource type && !types.contains(topLevel(type.getClassName()))) {
                missing.add("No report: " + topLevel(type.getClassName()));
            } else if (source instanceof MethodSource method) {
                String name = topLevel(method.getClassName()) + "#" + method.getMethodName();
                if (!methods.contains(name)) {
                    missing.add("No report: " + name);
                }
            }
        }
        return missing;
    }

    private static List<TestIdentifier> discover(Path classes) {
        // The listeners of Quarkus would build the application, which listing its tests does not need.
        LauncherConfig withoutListeners = LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false)
                .build();
        TestPlan plan = LauncherFactory.create(withoutListeners)
                .discover(LauncherDiscoveryRequestBuilder.request()
                        .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(classes)))
                        .build());
        if (!plan.containsTests()) {
            throw new IllegalStateException(classes + " has no tests");
        }
        return plan.getRoots().stream()
                .flatMap(engine -> plan.getDescendants(engine).stream())
                .toList();
    }

    /** A line of the list is a pattern for the simple name of the class, a colon, and a part of the reason. */
    static List<String> unlistedSkips(List<Report> reports, List<String> lines) {
        List<String[]> listed = lines.stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .toList();
        return reports.stream()
                .flatMap(report -> report.cases().stream())
                .filter(test -> test.result().equals("skipped"))
                .filter(test -> listed.stream()
                        .noneMatch(entry -> topLevel(test.type()).matches(".*\\.(" + entry[0] + ")")
                                && test.reason().contains(entry[1])))
                .map(test -> "Unlisted skip: " + test.name() + ": "
                        + test.reason().strip().lines().findFirst().orElse(""))
                .toList();
    }

    private static String topLevel(String type) {
        return type.replaceFirst("[$\\[].*", "");
    }
}
