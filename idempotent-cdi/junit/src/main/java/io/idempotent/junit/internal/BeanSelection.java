// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.annotation.Annotation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.NormalScope;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeforeBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.interceptor.Interceptor;

import io.idempotent.junit.IdempotentTest;
import io.idempotent.testkit.internal.UndeployedEjbs;
import org.junit.jupiter.api.Nested;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/** Decides which classes are the beans of a test. */
class BeanSelection implements Extension {
    private static final Set<Class<?>> DEFINING =
            Set.of(Dependent.class, Interceptor.class, Decorator.class, Alternative.class);
    private static final Pattern EJB = Pattern.compile("jakarta\\.ejb\\.(Stateless|Stateful|Singleton|MessageDriven)");

    /** A test's alternative replaces those of the application, but not the test's database. */
    private static final int HIGH_PRIORITY = Integer.MAX_VALUE - 1;

    private final Declaration test;
    private final boolean runsEjbs;
    private final List<Class<?>> included;
    private final List<Class<?>> excluded;
    private final List<Class<?>> candidates;
    private final Set<Class<?>> foundByServer;
    private final Set<Class<?>> seen = ConcurrentHashMap.newKeySet();

    BeanSelection(Declaration test) {
        this.test = test;
        this.included = test.all(IdempotentTest::include);
        this.excluded = test.all(IdempotentTest::exclude);
        this.runsEjbs = KitOptions.read(test).runsEjbs();
        this.foundByServer = runsEjbs ? findAsServer() : Set.of();
        this.candidates = Stream.concat(
                        ProjectClasses.all().stream()
                                .filter(type -> !type.getPackageName().equals(BeanSelection.class.getPackageName()))
                                .filter(type -> isAnnotated(type) || isEjb(type)),
                        Stream.concat(included.stream(), foundByServer.stream()))
                .distinct()
                .toList();
    }

    /** Returns the beans that a server discovers, and that Weld SE may miss. */
    private static Set<Class<?>> findAsServer() {
        Set<Class<?>> found = new LinkedHashSet<>();
        ProjectClasses.all().stream().filter(BeanSelection::isEjb).forEach(found::add);
        EjbJars.findBeans().forEach(found::add);
        EjbJarXml.findAll().stream().flatMap(EjbJarXml::findSessionBeans).forEach(found::add);
        WebBeansXml.findBeans().forEach(found::add);
        return found;
    }

    List<Class<?>> selected() {
        return candidates.stream().filter(type -> !isLeftOut(type)).toList();
    }

    List<Class<?>> leftOut() {
        return candidates.stream().filter(this::isLeftOut).toList();
    }

    /** Weld finds the annotated classes beside a {@code beans.xml} by itself. */
    void add(@Observes BeforeBeanDiscovery types) {
        selected().stream()
                .filter(type -> isAlwaysAdded(type) || !ProjectClasses.hasBeansXml(type))
                .forEach(type -> types.addAnnotatedType(type, type.getName()));
    }

    void adjust(@Observes ProcessAnnotatedType<?> found) {
        Class<?> type = found.getAnnotatedType().getJavaClass();
        boolean isFoundTwice = isAlwaysAdded(type) && !seen.add(type);
        if (isLeftOut(type) || isFoundTwice) {
            found.veto();
        } else if (isOfTest(type)
                && type.isAnnotationPresent(Alternative.class)
                && !type.isAnnotationPresent(Priority.class)) {
            found.configureAnnotatedType().add(new PriorityLiteral(HIGH_PRIORITY));
        }
    }

    /** The jars are searched only if a test asks for the bean. */
    void listEjbs(@Observes AfterBeanDiscovery beans) {
        beans.addBean().types(UndeployedEjbs.class).createWith(any -> new UndeployedEjbs(ejbs()));
    }

    private List<Class<?>> ejbs() {
        return Stream.concat(candidates.stream(), ProjectClasses.inModuleJars())
                .filter(type -> cannotRun(type) && !excluded.contains(type))
                .filter(type -> included.contains(type) || !isOfOtherTest(type))
                .distinct()
                .toList();
    }

    private boolean isAlwaysAdded(Class<?> type) {
        return isOfTest(type) || foundByServer.contains(type);
    }

    boolean isOfTest(Class<?> type) {
        return included.contains(type) || test.classes().contains(type.getEnclosingClass());
    }

    /** Returns whether Weld could reject an injection point of this type, although a server satisfies it with an EJB. */
    boolean needsDeferredInjection(Class<?> type) {
        return Stream.concat(Stream.of(type), candidates.stream().filter(type::isAssignableFrom))
                .filter(BeanSelection::isEjb)
                // Weld would not let a session-scoped bean inject a stateful bean that is not serializable.
                .anyMatch(ejb -> isLeftOut(ejb) || Limits.has(ejb, "jakarta.ejb.Stateful"));
    }

    private boolean isLeftOut(Class<?> type) {
        return excluded.contains(type) || cannotRun(type) || (!included.contains(type) && isOfOtherTest(type));
    }

    /** As a plain CDI bean, an EJB would run without its transaction. */
    private boolean cannotRun(Class<?> type) {
        return runsEjbs ? Limits.has(type, "jakarta.ejb.MessageDriven") : isEjb(type);
    }

    private boolean isOfOtherTest(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return outer != null && !test.classes().contains(outer) && (isTest(outer) || isOfOtherTest(outer));
    }

    private static boolean isTest(Class<?> type) {
        try {
            return AnnotationSupport.isAnnotated(type, IdempotentTest.class)
                    || !AnnotationSupport.findAnnotatedMethods(type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
                            .isEmpty()
                    || Stream.of(type.getDeclaredClasses()).anyMatch(inner -> inner.isAnnotationPresent(Nested.class));
        } catch (LinkageError incomplete) {
            // JUnit could not run a class whose methods need a missing library.
            return false;
        }
    }

    static boolean isAnnotated(Class<?> type) {
        return !type.isAnnotation()
                && Stream.of(type.getAnnotations())
                        .map(Annotation::annotationType)
                        .anyMatch(each -> DEFINING.contains(each)
                                || each.isAnnotationPresent(NormalScope.class)
                                || each.isAnnotationPresent(Stereotype.class));
    }

    static boolean isEjb(Class<?> type) {
        return Stream.of(type.getAnnotations())
                .map(each -> each.annotationType().getName())
                .anyMatch(EJB.asMatchPredicate());
    }
}
