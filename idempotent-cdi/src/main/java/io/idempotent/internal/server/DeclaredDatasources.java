// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.server;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;

import jakarta.annotation.Resource;
import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;

import io.idempotent.internal.server.jpa.PersistenceUnits;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.ServerLookup;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Lists the datasources that an application declares: in its persistence units, with {@code @Resource},
 * {@code @DataSourceDefinition} or {@code @Repository}, and as beans.
 * The server's default datasource counts only if a declaration names it. A
 * datasource that only a {@code web.xml}, an {@code ejb-jar.xml} or a lookup in code names is missing.
 *
 * <p>Products: Payara 7.2026, WildFly 39, Open Liberty 26.0, Quarkus 3.33. Tests: {@code DeclaredDatasourcesTest},
 * {@code LockLevelsIT}.
 */
public final class DeclaredDatasources {
    private static final String REPOSITORY = "jakarta.data.repository.Repository";

    private DeclaredDatasources() {}

    /** One declaration. Several of them can lead to the same pool. */
    public sealed interface Declaration {
        /** Returns the name by which messages refer to the datasource. */
        String name();

        /** Returns the datasource, or empty if the calling thread cannot find it. Creating a bean may throw. */
        Optional<DataSource> find(ServerLookup server, BeanContainer container);

        /** Returns whether {@code idempotent.datasource} accepts the name. */
        default boolean isUsableAsSetting() {
            return false;
        }
    }

    /** A datasource with a JNDI name, which {@code idempotent.datasource} accepts. */
    public record InJndi(String name) implements Declaration {
        @Override
        public boolean isUsableAsSetting() {
            return true;
        }

        @Override
        public Optional<DataSource> find(ServerLookup server, BeanContainer container) {
            return server.jndi(DataSource.class, name);
        }
    }

    /** A {@code @Resource} without a lookup name. Only the component or web module that declares it can resolve it. */
    public record Reference(String name) implements Declaration {
        public String jndiName() {
            return name.startsWith("java:") ? name : "java:comp/env/" + name;
        }

        @Override
        public Optional<DataSource> find(ServerLookup server, BeanContainer container) {
            return server.jndi(DataSource.class, jndiName());
        }
    }

    /** The {@code dataStore} of a Jakarta Data repository, if it is a JNDI name. */
    public record OfRepository(String name) implements Declaration {
        @Override
        public boolean isUsableAsSetting() {
            return true;
        }

        @Override
        public Optional<DataSource> find(ServerLookup server, BeanContainer container) {
            return server.jndi(DataSource.class, name);
        }

        /** Returns whether the name is bound to something else. Open Liberty also accepts a persistence unit's. */
        public boolean isNoDatasource(ServerLookup server) {
            return server.jndi(Object.class, name)
                    .filter(bound -> !(bound instanceof DataSource))
                    .isPresent();
        }
    }

    /** A bean of the type {@code DataSource}, with any qualifier. */
    record OfBean(Bean<?> bean) implements Declaration {
        @Override
        public boolean isUsableAsSetting() {
            return bean.getName() != null || bean.getQualifiers().contains(Default.Literal.INSTANCE);
        }

        @Override
        public String name() {
            if (bean.getName() != null) {
                return bean.getName();
            }
            return bean.getQualifiers().contains(Default.Literal.INSTANCE)
                    ? "default"
                    : "bean with the qualifiers " + bean.getQualifiers();
        }

        @Override
        public Optional<DataSource> find(ServerLookup server, BeanContainer container) {
            return Optional.ofNullable((DataSource)
                    container.getReference(bean, DataSource.class, container.createCreationalContext(bean)));
        }
    }

    /** A persistence unit that has no JTA, gets its connections in another way, or cannot be read. */
    public record OfOtherUnit() implements Declaration {
        @Override
        public String name() {
            return "persistence unit without a plain jta-data-source";
        }

        @Override
        public Optional<DataSource> find(ServerLookup server, BeanContainer container) {
            return Optional.empty();
        }
    }

    /**
     * Returns the declarations of an application, sorted by name. On Quarkus, only beans count.
     *
     * @param beans its beans, including those of modules that the container does not show to the library
     * @param classes the classes of its beans and other components
     * @param modules the class loaders of its modules
     */
    public static List<Declaration> of(
            BeanContainer container,
            Collection<Bean<?>> beans,
            Collection<Class<?>> classes,
            List<ClassLoader> modules) {
        return of(container, beans, classes, modules, unit -> PersistenceUnits.DEFAULT_DATASOURCE);
    }

    /** Does the same, given a function that returns the datasource of a persistence unit that names none. */
    public static List<Declaration> of(
            BeanContainer container,
            Collection<Bean<?>> beans,
            Collection<Class<?>> classes,
            List<ClassLoader> modules,
            Function<String, String> ofUnit) {
        Stream<Declaration> ofBeans = Stream.concat(
                        container.getBeans(DataSource.class, Any.Literal.INSTANCE).stream(), beans.stream())
                .filter(bean -> bean.getTypes().contains(DataSource.class) && !exposesResources(bean.getBeanClass()))
                .map(OfBean::new);
        Stream<Declaration> others = Quarkus.isArc(container)
                ? Stream.empty()
                : Stream.concat(ofServer(classes, modules, ofUnit), ofRepositories(beans, classes));
        return Stream.concat(ofBeans, others)
                .distinct()
                .sorted(Comparator.comparing(Declaration::name))
                .toList();
    }

    /** Returns whether the class produces datasources only in fields with {@code @Resource}, which count by themselves. */
    private static boolean exposesResources(Class<?> type) {
        List<Field> producers = DeclaredTypes.fields(type).stream()
                .filter(field ->
                        field.isAnnotationPresent(Produces.class) && DataSource.class.isAssignableFrom(field.getType()))
                .toList();
        return !producers.isEmpty()
                && producers.stream().allMatch(field -> field.isAnnotationPresent(Resource.class))
                && DeclaredTypes.methods(type).stream()
                        .noneMatch(method -> method.isAnnotationPresent(Produces.class)
                                && DataSource.class.isAssignableFrom(method.getReturnType()));
    }

    private static Stream<Declaration> ofServer(
            Collection<Class<?>> classes, List<ClassLoader> modules, Function<String, String> ofUnit) {
        Stream<Declaration> ofClasses = classes.stream()
                .flatMap(type -> DeclaredTypes.superclasses(type).stream())
                .distinct()
                .flatMap(type -> declaredBy(type).stream());
        Stream<Declaration> ofUnits = PersistenceUnits.jtaDatasources(modules, ofUnit)
                .map(name -> name.<Declaration>map(InJndi::new).orElseGet(OfOtherUnit::new));
        return Stream.concat(ofClasses, ofUnits);
    }

    /** A repository is an interface, which its provider implements with a bean. */
    private static Stream<Declaration> ofRepositories(Collection<Bean<?>> beans, Collection<Class<?>> classes) {
        Stream<Class<?>> ofBeans =
                beans.stream().flatMap(bean -> bean.getTypes().stream()).map(DeclaredTypes::raw);
        return Stream.concat(ofBeans, classes.stream())
                .filter(Class::isInterface)
                .distinct()
                .flatMap(type -> readDataStore(type).stream())
                .filter(name -> name.startsWith("java:"))
                .map(OfRepository::new);
    }

    private static Optional<String> readDataStore(Class<?> type) {
        try {
            for (Annotation annotation : type.getDeclaredAnnotations()) {
                if (annotation.annotationType().getName().equals(REPOSITORY)) {
                    return Optional.of((String)
                            annotation.annotationType().getMethod("dataStore").invoke(annotation));
                }
            }
            return Optional.empty();
        } catch (ReflectiveOperationException | LinkageError | TypeNotPresentException ofOptionalDependency) {
            return Optional.empty();
        }
    }

    private static List<Declaration> declaredBy(Class<?> type) {
        try {
            Stream<Declaration> defined = Stream.of(type.getDeclaredAnnotationsByType(DataSourceDefinition.class))
                    .map(definition -> definition.name().startsWith("java:")
                            ? new InJndi(definition.name())
                            : new Reference(definition.name()));
            Stream<Declaration> ofClass = Stream.of(type.getDeclaredAnnotationsByType(Resource.class))
                    .filter(resource -> resource.type() == DataSource.class)
                    .map(resource -> describe(resource, ""));
            Stream<Declaration> ofFields = Stream.of(type.getDeclaredFields()).flatMap(DeclaredDatasources::ofField);
            Stream<Declaration> ofSetters = Stream.of(type.getDeclaredMethods()).flatMap(DeclaredDatasources::ofSetter);
            return Stream.of(defined, ofClass, ofFields, ofSetters)
                    .flatMap(each -> each)
                    .toList();
        } catch (LinkageError | TypeNotPresentException ofOptionalDependency) {
            return List.of();
        }
    }

    private static Stream<Declaration> ofField(Field field) {
        return Stream.ofNullable(field.getAnnotation(Resource.class))
                .filter(any -> DataSource.class.isAssignableFrom(field.getType()))
                .map(resource -> describe(resource, field.getDeclaringClass().getName() + "/" + field.getName()));
    }

    private static Stream<Declaration> ofSetter(Method method) {
        String name = method.getName();
        if (!name.matches("set.+")
                || method.getParameterCount() != 1
                || !DataSource.class.isAssignableFrom(method.getParameterTypes()[0])) {
            return Stream.empty();
        }
        String property = name.substring(3, 4).toLowerCase(Locale.ROOT) + name.substring(4);
        return Stream.ofNullable(method.getAnnotation(Resource.class))
                .map(resource -> describe(resource, method.getDeclaringClass().getName() + "/" + property));
    }

    private static Declaration describe(Resource resource, String defaultName) {
        String lookup = resource.lookup().isEmpty() ? resource.mappedName() : resource.lookup();
        if (!lookup.isEmpty()) {
            return new InJndi(lookup);
        }
        return new Reference(resource.name().isEmpty() ? defaultName : resource.name());
    }
}
