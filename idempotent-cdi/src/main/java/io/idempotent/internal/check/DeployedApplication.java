// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.internal.bridge.AnswerFormat;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.CdiLookup;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.server.DeclaredDatasources;
import io.idempotent.internal.server.jpa.JpaUnits;
import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Combines what the library's two CDI extensions have found in the application. Both are needed: Quarkus runs only the
 * build compatible extension, and in an EAR only the portable extension sees all modules.
 *
 * @param checked the report of {@link DeploymentChecks}
 * @param discovered the report of {@code Discovery}
 */
public record DeployedApplication(
        CdiLookup server, Optional<IdempotentClasses> checked, Optional<Components> discovered) {
    public DeployedApplication(CdiLookup server, Optional<Components> discovered) {
        this(server, server.read(IdempotentClasses.class, Optional::of), discovered);
    }

    /** Returns the known classes with idempotent methods. A class that is missing here is checked at its first call. */
    public List<Class<?>> idempotentClasses() {
        Stream<Class<?>> checkedClasses = checkedNames().stream().flatMap(name -> Modules.load(name).stream());
        Stream<Class<?>> discoveredClasses = discovered.stream().flatMap(all -> all.idempotentClasses().stream());
        return Stream.concat(checkedClasses, discoveredClasses)
                .distinct()
                .sorted(SharedOperations.SUPERCLASSES_FIRST)
                .toList();
    }

    public List<BeanMethod> idempotentMethods() {
        return idempotentClasses().stream()
                .flatMap(type -> BeanClassCheck.idempotentMethods(type).stream())
                .toList();
    }

    /** Returns the methods without those whose operation name an alternative has taken over from their bean. */
    public List<BeanMethod> withoutReplaced(List<BeanMethod> methods, Settings settings) {
        return new SharedOperations(components(), server.container(), settings).withoutReplaced(methods);
    }

    /**
     * Returns whether any of the methods belongs to a bean that exists at runtime. There may be none, because Quarkus
     * removes unused beans after the library's build-time checks have found their methods.
     */
    public boolean hasBeanOf(List<BeanMethod> methods) {
        return methods.stream().map(BeanMethod::beanClass).anyMatch(components().intercepted()::contains);
    }

    /**
     * Returns the errors of a bean class at its first call, if the server did not show that class to the library during
     * deployment. This is never needed on Quarkus.
     */
    public List<Problem> checkLate(Class<?> beanClass, Findings findings) {
        return discovered
                .filter(all -> !all.intercepted().contains(beanClass))
                .map(all -> new ClassChecks(Set.of(beanClass.getName()), all.interceptors(), false, findings::warn))
                .map(checks -> findings.remaining(checks.errorsOfMissed(beanClass)))
                .orElse(List.of());
    }

    /** Returns the beans that inject the given type, as far as the container reports injection points. */
    List<Class<?>> beansInjecting(Class<?> type) {
        return components().beans().stream()
                .filter(bean -> bean.getInjectionPoints().stream().anyMatch(point -> type.equals(point.getType())))
                .<Class<?>>map(Bean::getBeanClass)
                .toList();
    }

    /**
     * Returns whether the class is a CDI bean. It also finds the beans of a module that the library does not see, for
     * example of a WAR if the library is in the lib directory of an EAR.
     */
    public boolean isBean(Class<?> type) {
        boolean isIntercepted =
                discovered.filter(all -> all.intercepted().contains(type)).isPresent();
        if (isIntercepted || server.has(type) || isBean(type, server.container())) {
            return true;
        }
        Optional<BeanContainer> ofCurrentModule = server.jndi(BeanContainer.class, "java:comp/BeanManager");
        return ofCurrentModule.filter(module -> isBean(type, module)).isPresent();
    }

    /**
     * Returns whether the class is a bean of the given module. The class's interfaces are looked up, too, because an
     * EJB with a business interface can only be found by that interface.
     */
    private static boolean isBean(Class<?> type, BeanContainer module) {
        return !module.getBeans(type).isEmpty()
                || Arrays.stream(type.getInterfaces())
                        .flatMap(view -> module.getBeans(view).stream())
                        .anyMatch(bean -> bean.getBeanClass() == type);
    }

    /** Returns the datasources that the application declares in any of its modules. */
    public List<DeclaredDatasources.Declaration> declaredDatasources() {
        return declaredDatasources(unit -> PersistenceUnits.DEFAULT_DATASOURCE);
    }

    /** Does the same, given a function that returns the datasource of a persistence unit that names none. */
    public List<DeclaredDatasources.Declaration> declaredDatasources(Function<String, String> ofUnit) {
        Components components = components();
        List<Class<?>> classes = Stream.concat(components.intercepted().stream(), components.others().stream())
                .toList();
        return DeclaredDatasources.of(server.container(), components.beans(), classes, modules(), ofUnit).stream()
                .filter(each ->
                        !(each instanceof DeclaredDatasources.OfRepository store && store.isNoDatasource(server)))
                .toList();
    }

    /** Returns the means to find the application's running persistence units. */
    public JpaUnits jpaUnits() {
        return new JpaUnits(modules(), server.container());
    }

    private Components components() {
        return discovered.orElseGet(() -> Components.visibleIn(server.container()));
    }

    /**
     * Returns the {@link AnswerFormat} bean of the HTTP module. In an EAR that bean may be invisible to this jar, so
     * the beans discovered in all modules are searched, too.
     */
    public Optional<AnswerFormat> responses() {
        BeanContainer container = server.container();
        return server.bean(AnswerFormat.class)
                .or(() -> discovered.stream()
                        .flatMap(all -> all.beansOf(AnswerFormat.class))
                        .findFirst()
                        .map(bean -> (AnswerFormat) container.getReference(
                                bean, AnswerFormat.class, container.createCreationalContext(bean))));
    }

    private List<String> checkedNames() {
        return checked.map(IdempotentClasses::names).orElse(List.of());
    }

    /** Returns the context class loader, followed by the class loaders of the application's other modules. */
    public List<ClassLoader> modules() {
        return discovered
                .map(Components::modules)
                .orElseGet(() -> List.of(Thread.currentThread().getContextClassLoader()));
    }

    /**
     * Returns the class loader of the first module whose configuration names a store, or else of the first module. In
     * an EAR the server chooses the module in which a library starts, and that module may lack the configuration.
     */
    public ClassLoader configuredModule() {
        List<ClassLoader> modules = modules();
        return modules.stream()
                .filter(module -> Modules.in(module, DeployedApplication::namesStore))
                .findFirst()
                .orElse(modules.get(0));
    }

    public Settings settings() {
        return Modules.in(configuredModule(), () -> SettingsReader.read(ConfigProvider.getConfig()));
    }

    private static boolean namesStore() {
        Settings settings = SettingsReader.read(ConfigProvider.getConfig());
        return settings.hasDurableStore() || settings.redis().isConfigured() || settings.isInMemory();
    }

    /**
     * Runs the deployment checks that need the whole application. Reports warnings to the findings, and returns the
     * errors.
     */
    public List<Problem> problems(List<BeanMethod> methods, Settings settings, Findings findings) {
        Components components = components();
        List<Problem> problems = new ArrayList<>();
        checked.ifPresent(known -> known.warnings().forEach(findings::warn));
        // These checks concern archives and modules, which do not exist on Quarkus. If a lookup misses a bean there,
        // the application has switched that bean off.
        if (!Quarkus.isArc(server.container())) {
            problems.addAll(InterceptionCheck.run(components, checkedNames(), findings));
            problems.addAll(checkBeanVisibility(components));
        }
        problems.addAll(new SharedOperations(components, server.container(), settings).problems(methods, findings));
        return problems;
    }

    /**
     * Reports beans that the application provides for the library, but that the library cannot see. In the lib
     * directory of an EAR, the library serves all modules, but sees no beans of a web module.
     */
    private List<Problem> checkBeanVisibility(Components components) {
        return DeploymentChecks.PROVIDED.stream()
                .filter(type -> checked.filter(known -> known.provides(type)).isPresent()
                        || components.beansOf(type).findAny().isPresent())
                .filter(type -> !server.has(type))
                .map(
                        type -> new Problem(
                                Message.BEAN_NOT_VISIBLE,
                                type.getName(),
                                "the application has such a bean, but in a module that the library does not see; put the library"
                                        + " and a jar with the bean into the lib directory of the EAR, or the library into WEB-INF/lib of each module"))
                .toList();
    }
}
