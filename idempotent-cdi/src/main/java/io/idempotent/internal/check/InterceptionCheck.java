// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import jakarta.enterprise.inject.Vetoed;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.InterceptionFactory;
import jakarta.interceptor.Interceptor;

import io.idempotent.Idempotent;
import io.idempotent.internal.bridge.AnswerFormat;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.server.ServerNames;
import io.idempotent.internal.server.payara.GlassFish;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.types.ClassFile;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Finds classes in the archive that have {@code @Idempotent} but that the container does not intercept. Such a class is
 * an error if its methods are certain to run without the interceptor. Otherwise it is a warning, because the class may
 * be vetoed or unused.
 */
public final class InterceptionCheck {
    private static final String SERVER_ENDPOINT = "jakarta.websocket.server.ServerEndpoint";

    private final Components components;
    private final Findings findings;
    private final List<ClassLoader> modules;
    private final ArchiveIndex archive;
    private final List<Problem> errors = new ArrayList<>();

    private InterceptionCheck(Components components, Findings findings) {
        this.components = components;
        this.findings = findings;
        this.modules = components.modules();
        this.archive = ArchiveIndex.of(components.files());
    }

    /**
     * Looks for classes that have {@code @Idempotent} but are not intercepted, reports its warnings to
     * {@code findings}, and returns the errors.
     *
     * @param checked the names of the classes that {@link DeploymentChecks} has already checked; in an EAR, that
     *     extension does not see all modules
     */
    public static List<Problem> run(Components components, List<String> checked, Findings findings) {
        InterceptionCheck check = new InterceptionCheck(components, findings);
        check.archive.warnings().forEach(findings::warn);
        check.archive.annotatedClasses().stream()
                .filter(name -> !checked.contains(name))
                .forEach(check::check);
        check.checkMissedBeans(checked);
        return findings.remaining(check.errors);
    }

    /**
     * Runs {@link ClassChecks} on all beans if the application has several modules, or if {@link DeploymentChecks}
     * missed an idempotent bean. All beans are checked again because a bean, its interceptor and its caller can be in
     * three different modules.
     */
    private void checkMissedBeans(List<String> checked) {
        Set<String> idempotent =
                components.idempotentClasses().stream().map(Class::getName).collect(Collectors.toSet());
        if (modules.size() > 1 || !checked.containsAll(idempotent)) {
            ClassChecks checks = new ClassChecks(idempotent, components.interceptors(), false, findings::warn);
            components.intercepted().stream()
                    .filter(type -> Modules.annotationSeenBy(type).equals(Optional.of(Idempotent.class)))
                    .forEach(type -> errors.addAll(checks.errorsOfMissed(type)));
        }
    }

    private void check(String name) {
        List<Class<?>> loaded = modules.stream()
                .flatMap(module -> Modules.load(name, module).stream())
                .distinct()
                .toList();
        if (loaded.isEmpty()) {
            findings.warn(notABean(name));
        }
        loaded.forEach(this::check);
    }

    private void check(Class<?> type) {
        if (Modules.annotationSeenBy(type).isEmpty()) {
            // The class file mentions @Idempotent, but the class's module cannot load that annotation. The JVM then
            // silently drops the annotation, so the methods would not be intercepted.
            report(
                    components.intercepted().contains(type) || BeanMethod.isEjb(type) || isRegistered(type),
                    new Problem(
                            Message.LIBRARY_NOT_VISIBLE,
                            type.getName(),
                            "its module does not see the library, so its @Idempotent methods would not be intercepted; move"
                                    + " the library's jars from WEB-INF/lib to the lib directory of the EAR"));
        } else if (!Modules.annotationSeenBy(type).equals(Optional.of(Idempotent.class))) {
            checkOtherCopy(type);
        } else if (!components.intercepted().contains(type)) {
            checkUnintercepted(type);
        }
    }

    private void checkUnintercepted(Class<?> type) {
        if (type.isInterface()) {
            checkInterface(type);
        } else if (!Modifier.isAbstract(type.getModifiers()) && !isPartOfABean(type)) {
            checkClass(type, BeanClassCheck.idempotentMethods(type));
        }
    }

    /**
     * Handles a class that uses another copy of this library within the same EAR. The other copy checks that class
     * itself. This copy warns about the two copies only if it can load the class too, because only then can this copy's
     * module call into the other copy's module. For example, a WAR can load and call the classes of an EJB jar, but not
     * those of another WAR.
     */
    private void checkOtherCopy(Class<?> type) {
        ClassLoader library = Idempotent.class.getClassLoader();
        if (Modules.load(type.getName(), library).equals(Optional.of(type))) {
            findings.warn(secondCopy(type));
        }
    }

    /** Returns the warning for a class in an EJB jar if a WAR of the same EAR has its own copy of the library. */
    public static Problem secondCopy(Class<?> type) {
        return new Problem(
                Message.SECOND_LIBRARY_COPY,
                type.getName(),
                "its module and a WAR use different copies of the library; keep one copy in the EAR: set"
                        + " <skinnyWars>true</skinnyWars> in maven-ear-plugin, or remove idempotent-cdi from WEB-INF/lib");
    }

    private void checkInterface(Class<?> type) {
        if (Binding.on(type).isPresent()
                || !BeanClassCheck.idempotentMethods(type).isEmpty()) {
            report(
                    archive.isUsed(type) && isRepository(type) && GlassFish.ignoresBindingsOfRepositories(),
                    onInterface(type));
        }
    }

    static boolean isRepository(Class<?> type) {
        return BeanMethod.annotations(type).contains("jakarta.data.repository.Repository");
    }

    static Problem onInterface(Class<?> type) {
        return new Problem(
                Message.ANNOTATED_REPOSITORY,
                type.getName(),
                "not every server intercepts an interface, such as a Jakarta Data repository; move @Idempotent"
                        + " to a method of a bean that calls it");
    }

    /**
     * Returns whether the class is in use through CDI although it is not itself an intercepted bean. It may be the
     * superclass of a bean, an interceptor, or a type that a producer wraps with an {@code InterceptionFactory}.
     */
    private boolean isPartOfABean(Class<?> type) {
        return components.intercepted().stream().anyMatch(type::isAssignableFrom)
                || type.isAnnotationPresent(Interceptor.class)
                || components
                        .beansOf(type)
                        .map(Bean::getBeanClass)
                        .anyMatch(producer -> producer != null
                                && ClassFile.mentions(
                                        producer.getName(), InterceptionFactory.class, producer.getClassLoader()));
    }

    private void checkClass(Class<?> type, List<BeanMethod> methods) {
        if (methods.isEmpty()) {
            return;
        }
        if (extendsAny(type, "jakarta.servlet.http.HttpServlet")) {
            // An idempotent doPost or similar method is never intercepted, even if the servlet is a CDI bean.
            // HttpServlet.service calls the method on "this", which bypasses the interceptors.
            boolean isCalledOnThis =
                    methods.stream().anyMatch(each -> each.method().getName().startsWith("do"));
            report(
                    isRegistered(type) && isCalledOnThis,
                    serverCreationProblem(type, "move them to a bean that the servlet injects"));
        } else if (extendsAny(type, "jakarta.batch.api.")) {
            report(isRegistered(type), serverCreationProblem(type, "annotate the class with @Dependent"));
        } else if (BeanMethod.annotations(type).contains(SERVER_ENDPOINT)) {
            report(
                    ServerNames.ignoresUnscopedEndpoints(),
                    serverCreationProblem(type, "annotate the class with @Dependent"));
        } else if (!methods.stream().allMatch(this::isServedByFilter)) {
            findings.warn(notABean(type.getName()));
        }
        if (BeanMethod.annotations(type).contains("jakarta.ws.rs.Path") && !type.isAnnotationPresent(Vetoed.class)) {
            errors.addAll(
                    Modules.seeing(type, () -> new UninterceptedCalls(Set.of(), false, findings::warn).ownCalls(type)));
            methods.forEach(each -> MethodCheck.ofStatic(each.method()).ifPresent(errors::add));
        }
    }

    /**
     * Returns whether the JAX-RS filter handles the method's requests. The filter deduplicates or rejects them even if
     * the class has no interceptor.
     */
    private boolean isServedByFilter(BeanMethod method) {
        return Binding.inRequest(method.method(), method.beanClass()).isPresent()
                && (method.servesRequests() || method.isExemptFromClassAnnotation())
                && components.beansOf(AnswerFormat.class).findAny().isPresent();
    }

    private boolean isRegistered(Class<?> type) {
        return archive.isInDescriptor(type)
                || BeanMethod.annotations(type).contains("jakarta.servlet.annotation.WebServlet");
    }

    private static boolean extendsAny(Class<?> type, String prefix) {
        return DeclaredTypes.hierarchy(type).stream()
                .anyMatch(each -> each.getName().startsWith(prefix));
    }

    private void report(boolean isCertain, Problem problem) {
        if (isCertain) {
            errors.add(problem);
        } else {
            findings.warn(problem);
        }
    }

    private static Problem serverCreationProblem(Class<?> type, String remedy) {
        return new Problem(
                Message.CREATED_BY_SERVER,
                type.getName(),
                "the server instantiates this class itself, and without a scope it is not a CDI bean, so its"
                        + " @Idempotent methods are not intercepted; " + remedy);
    }

    private static Problem notABean(String className) {
        return new Problem(
                Message.NOT_A_BEAN,
                className,
                "is not an enabled CDI bean, so its @Idempotent methods may run without deduplication; if the class is in use,"
                        + " give it a scope such as @Dependent, do not veto or exclude it in beans.xml, and inject it."
                        + " On Payara, a @WebService without a scope gets this warning, although its calls are"
                        + " intercepted");
    }
}
