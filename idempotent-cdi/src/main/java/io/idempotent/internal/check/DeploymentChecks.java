// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.decorator.Decorator;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.build.compatible.spi.BeanInfo;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.enterprise.inject.build.compatible.spi.InterceptorInfo;
import jakarta.enterprise.inject.build.compatible.spi.Messages;
import jakarta.enterprise.inject.build.compatible.spi.Registration;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.build.compatible.spi.Validation;
import jakarta.enterprise.lang.model.AnnotationInfo;
import jakarta.enterprise.lang.model.declarations.ClassInfo;
import jakarta.interceptor.Interceptor;

import io.idempotent.Reconciles;
import io.idempotent.internal.bridge.AnswerFormat;
import io.idempotent.internal.declaration.DeploymentContext;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.operator.StoresHealth;
import io.idempotent.internal.server.payara.GlassFish;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.Configuration;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.SettingsReader;
import io.idempotent.internal.support.types.NotThreadSafe;
import io.idempotent.internal.tx.ContainerTransactions;
import io.idempotent.internal.value.result.JsonbResultCodec;
import io.idempotent.spi.IdempotencyStore;
import io.idempotent.spi.PrincipalResolver;
import io.idempotent.spi.Reconciler;
import io.idempotent.spi.ResultCodec;
import io.idempotent.spi.TenantDatabases;
import io.idempotent.spi.TenantResolver;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;

/**
 * Fails the deployment if the application's methods cannot be made idempotent, and reports all problems at once. This
 * is a build compatible extension, so the same checks run on CDI Full and, at build time, on CDI Lite.
 */
@NotThreadSafe
public class DeploymentChecks implements BuildCompatibleExtension {
    /**
     * The name of the Redis client's type. It is a string because only the package {@code redis} may depend on
     * Redisson.
     */
    private static final String REDIS_CLIENT = "org.redisson.api.RedissonClient";

    private static final String MESSAGE_DRIVEN = "jakarta.ejb.MessageDriven";

    /**
     * The priority of {@code OutsideInterceptor}, which handles duplicates. An interceptor with a higher priority value
     * runs only for first calls, and not for duplicates. Quarkus checks authorization at the lower value
     * {@code PLATFORM_BEFORE + 150}, so duplicates must pass its checks too.
     */
    public static final int OUTSIDE_PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 160;

    private static final String SPECIALIZES = "jakarta.enterprise.inject.Specializes";

    private static final Problem NO_CONFIG = new Problem(
            Message.NO_CONFIG,
            "settings",
            "there is no MicroProfile Config; enable it in the server, or add io.smallrye.config:smallrye-config");

    /** The interfaces that an application may implement as beans, and that the library looks up by type. */
    public static final List<Class<?>> PROVIDED = List.of(
            ResultCodec.class,
            TenantResolver.class,
            TenantDatabases.class,
            PrincipalResolver.class,
            IdempotencyStore.class,
            Reconciler.class);

    private final Set<String> specialized = new LinkedHashSet<>();
    private final Set<String> alternatives = new LinkedHashSet<>();
    private final Set<String> beanClasses = new LinkedHashSet<>();
    private final Map<Class<?>, List<Problem>> classErrors = new HashMap<>();
    private final Set<EnabledInterceptor> interceptors = new LinkedHashSet<>();

    private boolean hasRedisBean;
    private final Set<String> provided = new LinkedHashSet<>();
    private boolean hasHttpModule;
    private final Set<String> reconciled = new LinkedHashSet<>();

    /**
     * Records the class of a bean, and whether the bean is one that the library uses, such as a Redis client or a
     * reconciler.
     *
     * @param bean a bean that the container has registered
     */
    @Registration(types = Object.class)
    public void recordBeanClass(BeanInfo bean) {
        if (bean.isClassBean() && !bean.declaringClass().hasAnnotation(Interceptor.class)) {
            beanClasses.add(bean.declaringClass().name());
            recordSpecialized(bean.declaringClass());
            if (bean.isAlternative()) {
                alternatives.add(bean.declaringClass().name());
            }
        }
        Set<String> types = bean.types().stream()
                .filter(type -> type.isClass())
                .map(type -> type.asClass().declaration().name())
                .collect(Collectors.toSet());
        // An application's own IdempotencyStore bean is used in place of Redis, so the checks treat it as if Redis were
        // available. With idempotent.store=custom it is not, so only startup rejects a volatile operation without
        // Redis.
        hasRedisBean |= types.contains(REDIS_CLIENT) || types.contains(IdempotencyStore.class.getName());
        PROVIDED.stream().map(Class::getName).filter(types::contains).forEach(provided::add);
        hasHttpModule |= types.contains(AnswerFormat.class.getName());
        if (types.contains(Reconciler.class.getName())) {
            operation(bean.qualifiers()).ifPresent(reconciled::add);
        }
    }

    /**
     * Records the name, priority and bindings of an interceptor.
     *
     * @param interceptor an interceptor that the container has registered
     */
    @Registration(types = Object.class)
    public void recordInterceptor(InterceptorInfo interceptor) {
        Set<String> bindings = interceptor.interceptorBindings().stream()
                .map(AnnotationInfo::name)
                .collect(Collectors.toSet());
        interceptors.add(new EnabledInterceptor(interceptor.declaringClass().name(), interceptor.priority(), bindings));
    }

    /**
     * Records the class of a decorator, or of a message-driven bean with idempotent methods. The container passes
     * neither to {@link #recordBeanClass}, but both need checking. The idempotent methods of a message-driven bean are
     * checked like those of any bean. A decorator is never intercepted, so {@code @Idempotent} would have no effect on
     * it.
     *
     * @param type any discovered class. The {@code @Enhancement} annotation does not filter the classes with
     *     {@code withAnnotations}, because Quarkus would log a warning for each listed annotation whose jar is absent
     */
    @Enhancement(types = Object.class, withSubtypes = true)
    public void recordOther(ClassInfo type) {
        if (type.hasAnnotation(Decorator.class) || (!Quarkus.isArc(type) && isIdempotentListener(type))) {
            beanClasses.add(type.name());
        }
    }

    private static boolean isIdempotentListener(ClassInfo type) {
        return type.hasAnnotation(annotation -> annotation.name().equals(MESSAGE_DRIVEN))
                && !BeanClassCheck.idempotentMethods(type.name()).isEmpty();
    }

    /**
     * Turns a nested class of {@link RetainedBeans} into a bean. Quarkus removes beans that nothing injects, and would
     * thus remove the beans that the library only looks up at run time. The nested class prevents that by declaring
     * injection points for them.
     *
     * @param type a class that implements {@link RetainedBeans}; other containers do not discover these classes
     */
    @Enhancement(types = RetainedBeans.class, withSubtypes = true)
    public void retain(ClassConfig type) {
        if (type.info().isPlainClass()
                && Modules.load(type.info().name())
                        .filter(RetainedBeans::isLoadable)
                        .isPresent()) {
            type.addAnnotation(Dependent.class);
        }
    }

    /**
     * Records the superclass of a bean with {@code @Specializes}, so that it is not checked as a separate bean. The
     * specializing bean replaces its superclass and takes over the names of its operations.
     */
    private void recordSpecialized(ClassInfo bean) {
        // Skip this on ArC, the CDI container of Quarkus. It does not support specialization, and it fails when asked
        // for the name of an annotation whose jar is absent.
        if (!Quarkus.isArc(bean)
                && bean.hasAnnotation(annotation -> annotation.name().equals(SPECIALIZES))) {
            specialized.add(bean.superClassDeclaration().name());
        }
    }

    /**
     * Adds the bean {@link IdempotentClasses}, which passes the names of the idempotent classes to the running
     * application. At startup, the classes are checked against the stores that are then available. {@link ClassChecks}
     * run here, so that their warnings reach the log of the running application, and not only that of its build.
     *
     * @param components the registry to which the synthetic bean is added
     */
    @Synthesis
    public void addIdempotentClassesBean(SyntheticComponents components) {
        beanClasses.removeAll(specialized);
        beanClasses.removeIf(DeploymentChecks::isOfServer);
        Set<String> idempotent = findIdempotentClasses();
        Set<Problem> warnings = new LinkedHashSet<>();
        ClassChecks checks = new ClassChecks(idempotent, interceptors, Quarkus.isArc(components), warnings::add);
        loadClasses().forEach(beanClass -> classErrors.put(beanClass, checks.errors(beanClass)));
        Stream<String> beansAndInterceptors =
                Stream.concat(beanClasses.stream(), interceptors.stream().map(EnabledInterceptor::name));
        boolean injectsContext = beansAndInterceptors.anyMatch(ContextHolders::holdsContext);
        components
                .addBean(beanClass(components, IdempotentClasses.class))
                .type(IdempotentClasses.class)
                .scope(Dependent.class)
                .withParam(IdempotentClasses.NAMES, idempotent.toArray(String[]::new))
                .withParam(IdempotentClasses.WARNINGS, IdempotentClasses.flattened(warnings))
                .withParam(IdempotentClasses.PROVIDED, provided.toArray(String[]::new))
                .withParam(IdempotentClasses.INJECTS_CONTEXT, injectsContext)
                .createWith(IdempotentClasses.class);
    }

    /**
     * Returns whether the bean's class loader cannot load this library, which is the case for the server's own beans.
     * Such beans are not checked: they cannot use the library, and reading their bytecode would slow down every start.
     */
    private static boolean isOfServer(String beanClass) {
        return Modules.load(beanClass).flatMap(Modules::annotationSeenBy).isEmpty();
    }

    /**
     * Registers the library's health check as a bean, if the server has MicroProfile Health.
     *
     * @param components the registry to which the synthetic bean is added
     */
    @Synthesis
    public void addHealth(SyntheticComponents components) {
        String needed =
                Quarkus.isArc(components) ? Quarkus.HEALTH_EXTENSION : "org.eclipse.microprofile.health.HealthCheck";
        if (ServerLookup.hasClass(needed)) {
            StoresHealth.addTo(components, type -> beanClass(components, type));
        }
    }

    private static <T> Class<T> beanClass(SyntheticComponents components, Class<T> type) {
        return GlassFish.syntheticBeanClass(components, type, ContainerTransactions.class);
    }

    private Stream<Class<?>> loadClasses() {
        return beanClasses.stream()
                .flatMap(name -> Modules.load(name).stream())
                .sorted(SharedOperations.SUPERCLASSES_FIRST);
    }

    private Set<String> findIdempotentClasses() {
        return beanClasses.stream()
                .filter(beanClass ->
                        !BeanClassCheck.idempotentMethods(beanClass).isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Checks all recorded bean classes, and reports each problem as a deployment error.
     *
     * @param messages receives the errors
     */
    @Validation
    public void check(Messages messages) {
        if (!hasConfig()) {
            messages.error(NO_CONFIG.toString());
            return;
        }
        Set<String> idempotent = findIdempotentClasses();
        Optional<Problem> withoutJson = needsJson(idempotent) ? DefinitionCheck.withoutJson() : Optional.empty();
        // Without JSON-B the result types cannot be checked, so only the missing JSON-B is reported.
        Set<Problem> problems = withoutJson.map(Set::of).orElseGet(() -> findProblems(idempotent, messages));
        problems.forEach(problem -> messages.error(problem.toString()));
    }

    private static boolean hasConfig() {
        try {
            return ConfigProviderResolver.instance() != null;
        } catch (IllegalStateException | NoClassDefFoundError absent) {
            return false;
        }
    }

    private boolean needsJson(Set<String> idempotent) {
        return !idempotent.isEmpty() && !provided.contains(ResultCodec.class.getName());
    }

    /**
     * Reads the settings. A Quarkus application with a pool and no other store will use its datasource, so its operations
     * are checked as durable. With Redisson, an address at run time could still make them volatile.
     */
    private Settings readSettings(Messages ofContainer) {
        Configuration configuration = Configuration.of(ConfigProvider.getConfig());
        Settings given = SettingsReader.read(configuration::value);
        boolean namesStore = given.hasDurableStore() || given.isInMemory() || hasRedisBean;
        boolean hasOnlyPool = Quarkus.isArc(ofContainer)
                && Quarkus.hasAtRunTime(Quarkus.POOL_EXTENSION)
                && !Quarkus.hasAtRunTime(REDIS_CLIENT);
        if (namesStore || !hasOnlyPool) {
            return given;
        }
        return SettingsReader.readWithDatasource(configuration::value, "default");
    }

    private Set<Problem> findProblems(Set<String> idempotent, Messages messages) {
        Settings settings = readSettings(messages);
        Supplier<BeanClassCheck> newCheck = () -> new BeanClassCheck(new DeploymentContext(
                        settings,
                        hasRedisBean || settings.redis().isConfigured(),
                        needsJson(idempotent) ? Optional.of(new JsonbResultCodec()) : Optional.empty(),
                        hasHttpModule,
                        this::countReconcilers)
                .withoutWarnings());
        BeanClassCheck shared = newCheck.get();
        Set<Problem> problems = new LinkedHashSet<>();
        loadClasses().forEach(beanClass -> {
            // Only the running container knows which bean replaces which. So the operation names of such a bean are
            // compared with those of other beans at startup.
            boolean mayShareNames = alternatives.contains(beanClass.getName()) || Quarkus.isDefaultBean(beanClass);
            problems.addAll((mayShareNames ? newCheck.get() : shared).problems(beanClass.getName()));
            problems.addAll(classErrors.getOrDefault(beanClass, List.of()));
        });
        if (Quarkus.isArc(messages)) {
            // Quarkus removes 'final' from intercepted methods after this check. Startup checks the class as it runs.
            problems.removeIf(problem -> problem.message() == Message.FINAL_METHOD);
        }
        return new LinkedHashSet<>(new Findings(settings).remaining(problems));
    }

    /**
     * Returns 1 if the operation has any {@code Reconciler} bean, and otherwise 0. The real number is not returned,
     * because one of several beans may be a CDI alternative that replaces the others. The check at startup reports an
     * operation that really has several reconcilers.
     */
    private int countReconcilers(String operation) {
        return reconciled.contains(operation) ? 1 : 0;
    }

    /**
     * Returns the operation name in the bean's {@code @Reconciles} qualifier, or empty if there is no such qualifier.
     */
    private static Optional<String> operation(Collection<AnnotationInfo> qualifiers) {
        return qualifiers.stream()
                .filter(qualifier -> qualifier.name().equals(Reconciles.class.getName()))
                .map(qualifier -> qualifier.value().asString())
                .findFirst();
    }
}
