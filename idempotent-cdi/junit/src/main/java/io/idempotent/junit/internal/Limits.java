// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.transaction.Transactional;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Explains the failure of a test that uses something which {@code @IdempotentTest} cannot run. It never fails a test
 * itself, because a test can pass in spite of such a limit.
 */
final class Limits {
    static final String TRANSACTIONAL = "@IdempotentTest ignores @Transactional and @TestTransaction on a test, because"
            + " the test is not a bean. Move the writes into a @Transactional method of a bean that is nested in the test"
            + " class, or inject UserTransaction. No rollback is needed: each container has its own database.";
    static final String USE_QUARKUS_TEST =
            "Use @QuarkusTest with the test kit; see docs/operations/quarkus.md#testing.";
    static final String USE_ECLIPSELINK =
            "If your server has EclipseLink, as Payara, GlassFish and Open Liberty do, add" + " the setting \""
                    + KitOptions.JPA + "=eclipselink\", and " + EclipseLinkUnits.ARTIFACT + " in test scope.";

    private static final String QUARKUS = "io.quarkus.runtime.Quarkus";
    private static final int MAX_CAUSES = 50;
    private static final Pattern CLASS_NAME = Pattern.compile("(?:[a-z]\\w*[./])+[A-Z][\\w$]*");

    private Limits() {}

    /** Appears in the stack trace of a failure, as a suppressed exception. */
    private static final class Hint extends Exception {
        private static final long serialVersionUID = 1;

        Hint(String message) {
            super(message, null, false, false);
        }
    }

    /**
     * Returns a failure that names the limits which may have caused the given one, or else the given failure. A hint
     * alone does not replace what the test has thrown, because JUnit or another extension may skip, retry or pass the
     * test for an exception of that type.
     */
    static Throwable explain(Throwable failure, ExtensionContext context, Optional<TestServer> server) {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        List<String> limits = limits(failure, context, server);
        List<String> hints = findHints(failure, context, server, limits);
        if (limits.isEmpty() && !(failure instanceof ParameterResolutionException)) {
            hints.forEach(hint -> failure.addSuppressed(new Hint(hint)));
            return failure;
        }
        return wrap(failure, limits, hints);
    }

    /** JUnit passes a failed start to no exception handler, so the hints can be in the message. */
    static Throwable explainFailedStart(Throwable failure, ExtensionContext context, Optional<TestServer> server) {
        if (failure instanceof TestAbortedException) {
            return failure;
        }
        List<String> limits = limits(failure, context, server);
        return wrap(failure, limits, findHints(failure, context, server, limits));
    }

    private static Throwable wrap(Throwable failure, List<String> limits, List<String> hints) {
        List<String> lines = Stream.concat(limits.stream(), hints.stream()).toList();
        if (lines.isEmpty()) {
            return failure;
        }
        String message = String.join("\n", lines) + "\nThe test failed with " + failure;
        return failure instanceof AssertionError
                ? new AssertionError(message, failure)
                : new ExtensionConfigurationException(message, failure);
    }

    private static List<String> limits(Throwable failure, ExtensionContext context, Optional<TestServer> server) {
        List<Throwable> causes = listCauses(failure);
        List<Class<?>> tests = testClasses(context);
        boolean runsEjbs = server.filter(TestServer::runsEjbs).isPresent();
        List<String> limits =
                new ArrayList<>(server.map(TestServer::drainUnsupportedUses).orElse(List.of()));
        limits.addAll(MissingBeans.explain(causes, tests, runsEjbs));
        brokenService(causes).ifPresent(limits::add);
        OlderApis.explain()
                .filter(_ -> !isPlainAssertion(failure))
                .or(() -> conflict(causes))
                .ifPresent(limits::add);
        if (isTransactional(context)) {
            limits.add(TRANSACTIONAL);
        }
        if (!runsEjbs
                && tests.stream()
                        .flatMap(test -> Stream.of(test.getDeclaredFields()))
                        .anyMatch(field -> has(field, "jakarta.ejb.EJB"))) {
            limits.add("@IdempotentTest leaves the @EJB fields of a test null. " + MissingBeans.NO_EJBS);
        }
        if (passes(causes, frame -> frame.getClassName().matches("io\\.quarkus\\..*\\.panache\\..*"))) {
            limits.add("@IdempotentTest cannot run Panache, whose methods Quarkus generates. " + USE_QUARKUS_TEST);
        } else if (limits.isEmpty() && !isPlainAssertion(failure) && ProjectClasses.exists(QUARKUS)) {
            limits.add("@IdempotentTest runs Weld instead of Quarkus, so there are no Quarkus extensions, no"
                    + " application.properties, and no injection without @Inject. Does the test need one of them? "
                    + USE_QUARKUS_TEST);
        }
        return limits;
    }

    /** Returns the options of the test that may help, although the failure can have quite another cause. */
    private static List<String> findHints(
            Throwable failure, ExtensionContext context, Optional<TestServer> server, List<String> limits) {
        List<Throwable> causes = listCauses(failure);
        boolean runsEjbs = server.filter(TestServer::runsEjbs).isPresent();
        List<String> hints = new ArrayList<>(MissingBeans.explainThoseOfJars(causes, testClasses(context), runsEjbs));
        hints.removeAll(limits);
        if (!ProjectClasses.exists(QUARKUS)
                && passes(causes, frame -> frame.getClassName().matches("org\\.hibernate\\.(?!validator).*"))) {
            hints.add("@IdempotentTest runs JPA on Hibernate. " + USE_ECLIPSELINK);
        }
        if (!runsEjbs
                && !isPlainAssertion(failure)
                && !(failure instanceof ExtensionConfigurationException)
                && hasEjbsThatNoMessageNames(failure, Stream.concat(limits.stream(), hints.stream()))) {
            hints.add("@IdempotentTest has left out the project's EJBs. " + MissingBeans.NO_EJBS);
        }
        return hints;
    }

    private static List<Throwable> listCauses(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
    }

    private static boolean isPlainAssertion(Throwable failure) {
        return failure instanceof AssertionError && failure.getCause() == null;
    }

    /** A missing EJB can cause any exception, for example if a startup bean would have written the sample data. */
    private static boolean hasEjbsThatNoMessageNames(Throwable failure, Stream<String> messages) {
        return Stream.concat(Stream.of(failure.toString()), messages).noneMatch(text -> text.contains(KitOptions.EJBS))
                && Stream.concat(ProjectClasses.all().stream(), EjbJars.findBeans())
                        .anyMatch(BeanSelection::isEjb);
    }

    /** The JDK loads the file system providers only once. Later tests get a plain {@code Error} from the same method. */
    private static Optional<String> brokenService(List<Throwable> causes) {
        if (passes(
                causes,
                frame -> frame.getClassName().equals(FileSystemProvider.class.getName())
                        && frame.getMethodName().equals("installedProviders"))) {
            return Optional.of("@IdempotentTest cannot read the class path, because one of its jars registers a"
                    + " FileSystemProvider that does not load. Add the missing dependency in test scope, or exclude that"
                    + " jar. The provider of Apache SSHD, which Arquillian's WildFly adapter brings, needs"
                    + " org.slf4j:slf4j-api.");
        }
        return causes.stream()
                .filter(ServiceConfigurationError.class::isInstance)
                .findAny()
                .map(any -> "@IdempotentTest loads the services and CDI extensions of all jars on the test's class"
                        + " path, and one of them does not load. Add the missing dependency in test scope, or exclude"
                        + " that jar.");
    }

    /**
     * Names the jars of the classes that do not fit each other. If the error has occurred in a static initializer, later
     * tests get only its text and its stack trace.
     */
    private static Optional<String> conflict(List<Throwable> causes) {
        List<String> jars = causes.stream()
                .filter(cause -> cause instanceof IncompatibleClassChangeError
                        || (cause instanceof LinkageError
                                && cause.toString().matches("(?s).*NoSuch(Method|Field)Error.*")))
                .flatMap(error -> Stream.concat(
                        CLASS_NAME.matcher(error.toString()).results().map(MatchResult::group),
                        Stream.of(error.getStackTrace()).limit(1).map(StackTraceElement::getClassName)))
                .flatMap(type -> ProjectClasses.findJarName(type).stream())
                .distinct()
                .toList();
        return jars.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "@IdempotentTest has met libraries whose versions conflict: " + String.join(", ", jars)
                                + ". Find out with 'mvn dependency:tree -Dverbose' which of your dependencies brings the older"
                                + " one, and remove it or raise its version; see docs/reference/test-kit.md#what-idempotenttest-cannot-run.");
    }

    private static boolean passes(List<Throwable> causes, Predicate<StackTraceElement> frame) {
        return causes.stream()
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .anyMatch(frame);
    }

    /** Returns whether the test's method, its classes or their setup methods ask for a transaction. */
    static boolean isTransactional(ExtensionContext context) {
        List<Class<?>> tests = testClasses(context);
        Stream<Method> setup = tests.stream()
                .flatMap(test -> Stream.of(test.getDeclaredMethods()))
                .filter(method -> Stream.of(BeforeAll.class, BeforeEach.class, AfterEach.class)
                        .anyMatch(phase -> AnnotationSupport.isAnnotated(method, phase)));
        return Stream.<AnnotatedElement>concat(tests.stream(), Stream.concat(context.getTestMethod().stream(), setup))
                .anyMatch(element -> AnnotationSupport.isAnnotated(element, Transactional.class)
                        || has(element, "io.quarkus.test.TestTransaction"));
    }

    private static List<Class<?>> testClasses(ExtensionContext context) {
        return context.getTestInstances().isPresent() ? Declaration.of(context).classes() : List.of();
    }

    /** Compares annotations by name, because their API need not be on the class path. */
    static boolean has(AnnotatedElement element, String annotation) {
        return Stream.of(element.getAnnotations())
                .map(Annotation::annotationType)
                .anyMatch(type -> type.getName().equals(annotation));
    }
}
