// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.jaxrs.internal.lenient;

import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.InterceptionType;
import jakarta.interceptor.Interceptors;

import io.idempotent.internal.bridge.Bridge;
import io.idempotent.jaxrs.internal.platform.Runtimes;
import io.idempotent.jaxrs.internal.provider.EntityGraph;
import io.idempotent.spi.Attempts;

/**
 * Finds the thread-locals, request-scoped beans and request properties that a provider or a resource method uses. Calls
 * through a bean's interface are followed into the bean's class. Each piece of state is identified by a string.
 */
final class SharedState {
    private static final Set<String> REQUEST_PROPERTIES =
            Set.of("getProperty", "setProperty", "getAttribute", "setAttribute");

    /**
     * A regular expression for the names of common immutable types. Its dots are unescaped, so that they also match the
     * slashes in a JVM descriptor.
     */
    private static final String IMMUTABLE =
            "java.(lang.(String|Long|Integer|Boolean)|util.(UUID|Locale)|security.Principal)";

    private static final Pattern GETTER =
            Pattern.compile("(get|is|has)(?!And|Or[A-Z])[A-Z].*\\)([ZIJ]|L" + IMMUTABLE + ";)");

    private final BeanContainer container = CDI.current().getBeanContainer();

    private final Set<Attempts.Member> members = new HashSet<>();

    private final Map<String, List<Bean<?>>> beans = new HashMap<>();
    private final Class<?> user;

    private final Bridge code;

    private SharedState(Class<?> user, Bridge code) {
        this.user = user;
        this.code = code;
    }

    static SharedState ofProvider(Class<?> type, Bridge code) {
        SharedState state = new SharedState(type, code);
        state.add(type, any -> true);
        return state;
    }

    /**
     * Finds the state that the resource method and its interceptors use. The interceptors are included because a replay
     * skips them too.
     */
    static SharedState ofMethod(Method method, Class<?> type, Bridge code) {
        SharedState state = new SharedState(type, code);
        state.add(type, method.getName()::equals);
        Stream.of(method.getAnnotations(), type.getAnnotations())
                .flatMap(Stream::of)
                .flatMap(state::interceptors)
                .filter(SharedState::isOfApplication)
                .forEach(interceptor -> state.add(interceptor, any -> true));
        return state;
    }

    private Stream<Class<?>> interceptors(Annotation annotation) {
        Class<? extends Annotation> type = annotation.annotationType();
        if (annotation instanceof Interceptors listed) {
            return Stream.<Class<?>>of(listed.value());
        }
        if (!isOfApplication(type)) {
            return Stream.empty();
        }
        if (container.isStereotype(type)) {
            return Stream.of(type.getAnnotations()).flatMap(this::interceptors);
        }
        return container.isInterceptorBinding(type)
                ? container.resolveInterceptors(InterceptionType.AROUND_INVOKE, annotation).stream()
                        .map(Bean::getBeanClass)
                : Stream.empty();
    }

    private static boolean isOfApplication(Class<?> type) {
        return !type.getName().matches("io\\.idempotent\\.(\\w+|(spi|(jaxrs\\.)?internal)\\..*)")
                && Runtimes.applicationClasses(type).findAny().isPresent();
    }

    private void add(Class<?> type, Predicate<String> methods) {
        for (Attempts.Member member : code.usedBy(type, methods)) {
            if (members.add(member) && member.descriptor().startsWith("(")) {
                addImplementations(member);
            }
        }
    }

    /** Follows a call through a bean's interface into the bean's class. */
    private void addImplementations(Attempts.Member called) {
        for (Bean<?> bean : findBeans(called.owner())) {
            implementation(bean)
                    .filter(target -> !target.getName().equals(called.owner()))
                    .ifPresent(target -> add(target, called.name()::equals));
        }
    }

    /**
     * Returns the application class that implements the bean, or empty if there is none, for example because a producer
     * creates the bean.
     */
    private static Optional<Class<?>> implementation(Bean<?> bean) {
        return Optional.<Class<?>>ofNullable(bean.getBeanClass())
                .filter(type -> isOfApplication(type) && hasAllTypesOf(bean, type));
    }

    private static boolean hasAllTypesOf(Bean<?> bean, Class<?> type) {
        return bean.getTypes().stream()
                .allMatch(each -> !(each instanceof Class<?> declared) || declared.isAssignableFrom(type));
    }

    private List<Bean<?>> findBeans(String owner) {
        return beans.computeIfAbsent(owner, name -> {
            try {
                Class<?> type = Class.forName(name, false, user.getClassLoader());
                return isOfApplication(type) ? List.copyOf(container.getBeans(type, Any.Literal.INSTANCE)) : List.of();
            } catch (ClassNotFoundException | LinkageError absent) {
                return List.of();
            }
        });
    }

    Stream<String> used() {
        return members.stream().flatMap(this::state);
    }

    /**
     * Returns the request-scoped beans that are listed in {@code state} but that the analyzed code does not use.
     *
     * @param state names of shared state, such as thread-locals and beans; a bean is listed by its class name
     */
    List<Bean<?>> unusedBeans(Set<String> state) {
        List<String> used = used().toList();
        return state.stream()
                .filter(name -> !used.contains(name))
                .flatMap(name -> findBeans(name).stream())
                .filter(bean -> bean.getScope() == RequestScoped.class
                        && implementation(bean).isPresent())
                .toList();
    }

    /**
     * Returns the state that the analyzed code may change. State that it evidently only reads, such as the current
     * user's name, is left out.
     */
    Stream<String> changed() {
        return members.stream().flatMap(member -> state(member).filter(name -> !isRead(member, name)));
    }

    private boolean isRead(Attempts.Member member, String state) {
        if (member.name().isEmpty()) {
            // The empty name means that the code refers to a bean, and not to one of its fields or methods. If the code
            // also calls methods of that bean, count the reference as a read: each call is judged separately. Without
            // such calls, assume that the code changes the bean.
            return members.stream()
                    .anyMatch(call ->
                            call.owner().equals(member.owner()) && !call.name().isEmpty());
        }
        Optional<Field> threadLocal = findField(state, user);
        if (threadLocal.isEmpty()) {
            return GETTER.matcher(member.name() + member.descriptor()).matches();
        }
        String declaredType = threadLocal.get().getGenericType().getTypeName();
        boolean holdsImmutableValue = declaredType.matches("[^<]*<" + IMMUTABLE + ">");
        return holdsImmutableValue && onlyReadsThreadLocals();
    }

    private boolean onlyReadsThreadLocals() {
        return members.stream()
                .filter(SharedState::usesThreadLocal)
                .allMatch(call -> call.name().matches("get|"));
    }

    private static boolean usesThreadLocal(Attempts.Member call) {
        return call.owner().endsWith("ThreadLocal") || call.descriptor().matches("\\(.*ThreadLocal;.*");
    }

    private Stream<String> state(Attempts.Member member) {
        if (member.descriptor().matches("L.*ThreadLocal;")) {
            return Stream.of(member.owner() + "#" + member.name());
        }
        if (member.owner().matches("jakarta\\.(ws|servlet)\\..*") && REQUEST_PROPERTIES.contains(member.name())) {
            return Stream.of("properties");
        }
        return findBeans(member.owner()).stream()
                .filter(SharedState::holdsRequestState)
                .map(bean -> implementation(bean).map(Class::getName).orElse(member.owner()));
    }

    private static boolean holdsRequestState(Bean<?> bean) {
        return bean.getScope() == RequestScoped.class || hasThreadLocal(bean.getBeanClass());
    }

    private static boolean hasThreadLocal(Class<?> bean) {
        return EntityGraph.fields(bean).anyMatch(field -> ThreadLocal.class.isAssignableFrom(field.getType()));
    }

    /**
     * Returns the static thread-local that the string {@code state} names, or empty if the string names another kind of
     * state or the field cannot be read.
     */
    static Optional<ThreadLocal<?>> threadLocal(String state, Class<?> user) {
        Optional<Field> field = findField(state, user).filter(Field::trySetAccessible);
        try {
            return field.isPresent() && field.get().get(null) instanceof ThreadLocal<?> found
                    ? Optional.of(found)
                    : Optional.empty();
        } catch (IllegalAccessException | LinkageError unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<Field> findField(String state, Class<?> user) {
        int mark = state.indexOf('#');
        try {
            return mark < 0
                    ? Optional.empty()
                    : Optional.of(Class.forName(state.substring(0, mark), false, user.getClassLoader())
                            .getDeclaredField(state.substring(mark + 1)));
        } catch (ReflectiveOperationException | LinkageError absent) {
            return Optional.empty();
        }
    }
}
