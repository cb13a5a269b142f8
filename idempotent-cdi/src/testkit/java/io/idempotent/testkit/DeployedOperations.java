// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import jakarta.enterprise.inject.spi.CDI;

import io.idempotent.IdempotentOperation;
import io.idempotent.internal.cdi.IdempotencyRuntime;
import io.idempotent.internal.check.BeanClassCheck;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DatasourceDeclarations;
import io.idempotent.internal.declaration.DefinitionReader;
import io.idempotent.internal.declaration.DeployedOperation;
import io.idempotent.internal.protocol.operation.Definition;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.spi.TenantResolver;
import io.idempotent.testkit.internal.UndeployedEjbs;

/** Catches a change to an application's operations that could make it forget its records, before that change is deployed. */
public final class DeployedOperations {
    private static final String HEADING =
            "# The idempotent operations. Stored records depend on every line; see \"Changing your application\".";
    private static final String OPERATION = "operation ";

    private DeployedOperations() {}

    /**
     * Compares the operations of the running application with a checked-in file: their names, their stores and datasources, and the shapes of their
     * keys, payloads and results. If they differ, or the file does not exist, it writes the present state beside the file, with
     * {@code .new} appended to the name, and fails. To accept a change, move that file over the old one.
     * Under {@code @IdempotentTest}, the operations of EJBs are compared too, even if they do not run there.
     *
     * <p>Some changes go unnoticed. Only declared types are compared, so {@code Object} hides a change. With
     * {@code idempotent.store=memory}, the file has {@code store: default}, whichever store production uses. A durable
     * custom store is listed as {@code store: database}, so a move between it and SQL is not detected. An EJB in a jar
     * without {@code beans.xml} or {@code ejb-jar.xml} is compared only if the {@code include} of
     * {@code @IdempotentTest} lists it, or if {@code idempotent-junit.ejbs} is set.
     *
     * @param file the checked-in file
     * @param programmatic the operations of the programmatic API to compare, too; only their names, stores and results are known
     */
    public static void assertUnchanged(Path file, IdempotentOperation<?>... programmatic) {
        SortedMap<String, List<String>> actual = deployed(
                Arrays.stream(programmatic).map(IdempotentOperation::name).collect(Collectors.toSet()));
        Path proposal = file.toAbsolutePath().resolveSibling(file.getFileName() + ".new");
        try {
            List<String> differences = Files.exists(file)
                    ? differences(parsed(Files.readAllLines(file)), actual)
                    : List.of("the file does not exist");
            if (differences.isEmpty()) {
                Files.deleteIfExists(proposal);
                return;
            }
            Files.createDirectories(proposal.getParent());
            Files.writeString(proposal, text(actual));
            throw new AssertionError(
                    "The idempotent operations differ from " + file + ":\n" + String.join("\n", differences)
                            + "\nIf the manual's page \"Changing your application\" lists the change as safe, replace the file with "
                            + proposal);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Programmatic operations count only by request: which of them exist depends on the tests that ran before. */
    private static SortedMap<String, List<String>> deployed(Set<String> programmatic) {
        boolean hasTenants = !CDI.current().select(TenantResolver.class).isUnsatisfied();
        SortedMap<String, List<String>> all = new TreeMap<>();
        for (DeployedOperation each :
                CDI.current().select(IdempotencyRuntime.class).get().deployedOperations()) {
            if (each.method().isPresent() || programmatic.contains(each.name())) {
                all.put(each.name().strip(), OperationShape.lines(each, hasTenants));
            }
        }
        CDI.current().select(UndeployedEjbs.class).stream()
                .flatMap(ejbs -> ejbs.classes().stream())
                .flatMap(type -> BeanClassCheck.idempotentMethods(type).stream())
                .filter(method -> !method.isExemptFromClassAnnotation())
                .forEach(method -> {
                    Definition definition = definition(method);
                    all.put(definition.name().strip(), OperationShape.lines(method, definition, hasTenants));
                });
        return all;
    }

    private static Definition definition(BeanMethod method) {
        List<Problem> problems = new ArrayList<>();
        Definition definition = DefinitionReader.ofMethod(
                method.method(),
                Binding.find(method.method(), method.beanClass()).orElseThrow(),
                DatasourceDeclarations.of(method),
                Configuration.current()::value,
                SettingsReader.read(Configuration.current()::value),
                problems);
        if (!problems.isEmpty()) {
            throw new AssertionError("The operation of an EJB cannot be read: " + problems);
        }
        return definition;
    }

    private static String text(Map<String, List<String>> operations) {
        StringBuilder text = new StringBuilder(HEADING).append('\n');
        operations.forEach((name, lines) -> {
            text.append('\n').append(OPERATION).append(name).append('\n');
            lines.forEach(line -> text.append("  ").append(line).append('\n'));
        });
        return text.toString();
    }

    private static Map<String, List<String>> parsed(List<String> file) {
        Map<String, List<String>> operations = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        for (String line : file) {
            if (line.startsWith(OPERATION)) {
                lines = operations.computeIfAbsent(
                        line.substring(OPERATION.length()).strip(), name -> new ArrayList<>());
            } else if (!line.isBlank() && !line.strip().startsWith("#")) {
                lines.add(line.strip());
            }
        }
        return operations;
    }

    private static List<String> differences(Map<String, List<String>> expected, Map<String, List<String>> actual) {
        Set<String> names = new TreeSet<>(expected.keySet());
        names.addAll(actual.keySet());
        List<String> differences = new ArrayList<>();
        for (String name : names) {
            List<String> before = expected.get(name);
            List<String> now = actual.get(name);
            if (now == null) {
                differences.add(OPERATION + name + " is gone; if it was renamed, give it name = \"" + name + "\"");
            } else if (before == null) {
                differences.add(OPERATION + name + " is new");
            } else if (!Set.copyOf(before).equals(Set.copyOf(now))) {
                differences.add(OPERATION + name + " has changed");
                before.stream().filter(line -> !now.contains(line)).forEach(line -> differences.add("  - " + line));
                now.stream().filter(line -> !before.contains(line)).forEach(line -> differences.add("  + " + line));
            }
        }
        return differences;
    }
}
