// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.inject.Inject;

/** Explains why a type that Weld could not inject has no bean in a test, although it has one in production. */
final class MissingBeans {
    static final String NO_EJBS =
            "It runs session beans only with settings = \"" + KitOptions.EJBS + "=true\". " + Limits.USE_ECLIPSELINK;

    /** Weld and JUnit name the type that they cannot inject only in their messages. The group is its simple name. */
    private static final Pattern UNSATISFIED = Pattern.compile(
            "(?:Unsatisfied dependenc(?:ies for|y has) type |WELD-001308: .*? for Type: (?:class |interface )?"
                    + "|No ParameterResolver registered for parameter \\[(?:final )?)(?:[^\\s<;]*[.$])?([^\\s<;]+)");

    private MissingBeans() {}

    static List<String> explain(List<Throwable> causes, List<Class<?>> tests, boolean runsEjbs) {
        return explainEach(causes, tests::stream, type -> reason(type, runsEjbs));
    }

    /** Also searches the jars that have EJBs, and explains the beans of jars that Weld does not scan. */
    static List<String> explainThoseOfJars(List<Throwable> causes, List<Class<?>> tests, boolean runsEjbs) {
        return explainEach(
                causes,
                () -> Stream.concat(EjbJars.findBeans(), tests.stream()),
                type -> reason(type, runsEjbs).or(() -> explainUnscannedJar(type)));
    }

    private static Optional<String> explainUnscannedJar(Class<?> type) {
        boolean isBean = !Modifier.isAbstract(type.getModifiers()) && BeanSelection.isAnnotated(type);
        return isBean && !ProjectClasses.all().contains(type)
                ? Optional.of("If its jar has no META-INF/beans.xml, list the class in 'include'.")
                : Optional.empty();
    }

    private static List<String> explainEach(
            List<Throwable> causes,
            Supplier<Stream<Class<?>>> furtherClasses,
            Function<Class<?>, Optional<String>> reasons) {
        Set<String> names = causes.stream()
                .flatMap(cause ->
                        UNSATISFIED.matcher(String.valueOf(cause.getMessage())).results())
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
        if (names.isEmpty()) {
            return List.of();
        }
        return Stream.concat(ProjectClasses.all().stream(), furtherClasses.get())
                .flatMap(MissingBeans::withDependencies)
                .distinct()
                .flatMap(type -> reason(type, names, reasons).stream())
                .toList();
    }

    /** Adds the types of fields and parameters, because a missing type can also be in a jar. */
    private static Stream<Class<?>> withDependencies(Class<?> type) {
        try {
            Stream<Class<?>> fields = Stream.of(type.getDeclaredFields()).map(Field::getType);
            Stream<Class<?>> parameters =
                    Stream.of(type.getDeclaredConstructors()).flatMap(each -> Stream.of(each.getParameterTypes()));
            return Stream.concat(Stream.of(type), Stream.concat(fields, parameters));
        } catch (LinkageError incomplete) {
            return Stream.empty();
        }
    }

    private static Optional<String> reason(
            Class<?> type, Set<String> missing, Function<Class<?>, Optional<String>> reasons) {
        try {
            return ProjectClasses.withSupertypes(type).map(Class::getSimpleName).anyMatch(missing::contains)
                    ? reasons.apply(type).map(why -> "@IdempotentTest has no bean for " + type.getName() + ". " + why)
                    : Optional.empty();
        } catch (LinkageError incomplete) {
            return Optional.empty();
        }
    }

    private static Optional<String> reason(Class<?> type, boolean runsEjbs) {
        if (Limits.has(type, "jakarta.ejb.MessageDriven")) {
            return Optional.of("It runs no message-driven beans. Test the bean that the listener calls.");
        }
        if (BeanSelection.isEjb(type)
                || Limits.has(type, "jakarta.ejb.Local")
                || Limits.has(type, "jakarta.ejb.Remote")) {
            return Optional.of(
                    runsEjbs
                            ? "Add the module of its session bean as a dependency, and do not exclude that bean."
                            : NO_EJBS);
        }
        if (Limits.has(type, "jakarta.data.repository.Repository")) {
            return Optional.of(
                    "It does not implement Jakarta Data repositories. Let the annotation processor"
                            + " org.hibernate.orm:hibernate-processor generate the class; see docs/reference/test-kit.md#jakarta-data.");
        }
        if (Modifier.isAbstract(type.getModifiers()) || !hasScopeOrPath(type)) {
            return Optional.empty();
        }
        if (Stream.of(type.getDeclaredConstructors()).noneMatch(MissingBeans::isBeanConstructor)) {
            return Optional.of("Only Quarkus injects a constructor that lacks @Inject. Add @Inject, unless"
                    + " the bean needs more of Quarkus. In that case: " + Limits.USE_QUARKUS_TEST);
        }
        return BeanSelection.isAnnotated(type)
                ? Optional.empty()
                : Optional.of(
                        "Unlike Quarkus, it does not discover a class by @Singleton or @Path alone. List the class"
                                + " in 'include'.");
    }

    private static boolean hasScopeOrPath(Class<?> type) {
        return BeanSelection.isAnnotated(type)
                || Limits.has(type, "jakarta.inject.Singleton")
                || Limits.has(type, "jakarta.ws.rs.Path");
    }

    private static boolean isBeanConstructor(Constructor<?> constructor) {
        return constructor.getParameterCount() == 0 || constructor.isAnnotationPresent(Inject.class);
    }
}
