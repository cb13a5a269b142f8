// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.Specializes;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Named;
import jakarta.inject.Provider;

import io.idempotent.WhenSucceeded;
import io.idempotent.internal.declaration.BeanMethod;
import io.idempotent.internal.declaration.DefinitionReader;
import io.idempotent.internal.server.quarkus.Quarkus;
import io.idempotent.internal.support.settings.Binding;
import io.idempotent.internal.support.settings.Findings;
import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;
import io.idempotent.internal.support.settings.Settings;
import io.idempotent.internal.support.settings.Suppression;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Finds beans that inherit an idempotent method from another bean, and so share its operation name. Records are
 * identified by operation name and key, so calls to these beans would replay each other's results.
 */
public final class SharedOperations {
    /** Sorts each bean class after its superclasses, whatever the order in which the container discovered them. */
    public static final Comparator<Class<?>> SUPERCLASSES_FIRST = Comparator.<Class<?>>comparingInt(
                    type -> DeclaredTypes.superclasses(type).size())
            .thenComparing(Class::getName);

    private final Components components;
    private final BeanContainer container;
    private final Settings settings;

    public SharedOperations(Components components, BeanContainer container, Settings settings) {
        this.components = components;
        this.container = container;
        this.settings = settings;
    }

    /**
     * Returns the methods without those that have given up their operation name to another bean. For example, an
     * alternative may declare the name of the bean that it replaces, so that it finds that bean's records. If the
     * replaced method is called nevertheless, its first call finds the name taken.
     */
    public List<BeanMethod> withoutReplaced(List<BeanMethod> methods) {
        Map<String, List<BeanMethod>> byName =
                methods.stream().collect(Collectors.groupingBy(SharedOperations::nameOf));
        return methods.stream()
                .filter(method -> !isReplacedByAny(byName.getOrDefault(nameOf(method), List.of()), method))
                .toList();
    }

    private boolean isReplacedByAny(List<BeanMethod> namesakes, BeanMethod method) {
        return namesakes.stream()
                .filter(other -> other.beanClass() != method.beanClass() && !other.isSame(method))
                .anyMatch(other -> isReplacedBy(other, method));
    }

    private static String nameOf(BeanMethod method) {
        return DefinitionReader.nameOf(
                method.method(),
                Binding.find(method.method(), method.beanClass()).orElseThrow());
    }

    private boolean isReplacedBy(BeanMethod other, BeanMethod method) {
        Optional<Bean<?>> replaced = beanOf(method);
        if (replaced.isEmpty()) {
            // Quarkus removes a bean that no injection point resolves to.
            return Quarkus.isArc(container);
        }
        boolean isSameMethod =
                other.declarations().anyMatch(method.declarations().toList()::contains);
        return beanOf(other)
                .filter(chosen -> isSameMethod
                        && competes(chosen, replaced.get())
                        && isPreferred(chosen, replaced.get())
                        && !isInjectedBeside(replaced.get(), chosen))
                .isPresent();
    }

    private boolean isPreferred(Bean<?> chosen, Bean<?> other) {
        try {
            return isSpecialization(chosen, other) || chosen.equals(container.<Object>resolve(Set.of(chosen, other)));
        } catch (AmbiguousResolutionException neither) {
            return false;
        }
    }

    /** Returns whether a bean is injected by a type that its alternative lacks, so that both are in use. */
    private boolean isInjectedBeside(Bean<?> bean, Bean<?> alternative) {
        return findInjectedTypes(bean).anyMatch(required -> !hasType(alternative, required));
    }

    /**
     * Finds the idempotent methods that several beans share under one operation name. It reports the warnings to
     * {@code findings}, and returns the errors. The methods must be sorted by their bean classes with
     * {@link #SUPERCLASSES_FIRST}.
     */
    public List<Problem> problems(List<BeanMethod> methods, Findings findings) {
        Map<List<Object>, List<BeanMethod>> operations = new LinkedHashMap<>();
        for (BeanMethod method : methods) {
            // Check only the methods that take their key from the arguments. If the key comes from the HTTP request, a
            // duplicate must also have the same URL path. Two resources that share an operation name then cannot replay
            // each other's responses.
            Binding binding = Binding.find(method.method(), method.beanClass()).orElse(null);
            if (binding != null && !binding.isForRequests()) {
                List<Object> operation = List.of(method.method(), DefinitionReader.nameOf(method.method(), binding));
                operations
                        .computeIfAbsent(operation, first -> new ArrayList<>())
                        .add(method);
            }
        }
        return operations.values().stream()
                .filter(sharing -> sharing.size() > 1)
                .flatMap(sharing -> checkSharing(findActive(sharing), findings).stream())
                .toList();
    }

    private Optional<Problem> checkSharing(List<BeanMethod> active, Findings findings) {
        if (active.size() < 2) {
            return Optional.empty();
        }
        BeanMethod first = active.get(0);
        String declaring = first.method().getDeclaringClass().getName();
        if (settings.suppressedChecks().contains(new Suppression(declaring, Message.DUPLICATE_NAME.number()))) {
            return Optional.empty();
        }
        Problem shared = new Problem(
                Message.DUPLICATE_NAME,
                Problem.place(first.method()),
                "is one operation in the beans "
                        + active.stream()
                                .map(each -> each.beanClass().getName())
                                .collect(Collectors.joining(" and "))
                        + ", whose calls would replay each other's results; override the method with its own 'name',"
                        + " and leave the old name to the bean that has records. If a subclass replaces its superclass,"
                        + " annotate it with @Alternative and @Priority. If they are meant to share keys, add "
                        + declaring + ":109 to idempotent.suppress-checks");
        if (seemsToUseOnlyOne(active) || isLock(first)) {
            findings.warn(shared);
            return Optional.empty();
        }
        return Optional.of(shared);
    }

    private static boolean isLock(BeanMethod method) {
        return Binding.find(method.method(), method.beanClass())
                        .orElseThrow()
                        .annotation()
                        .whenSucceeded()
                == WhenSucceeded.RUN_AGAIN;
    }

    /**
     * Returns the methods whose beans are in use. It drops the beans that another bean replaces, and the beans that
     * Quarkus has removed as unused.
     */
    private List<BeanMethod> findActive(List<BeanMethod> sharing) {
        List<BeanMethod> active = new ArrayList<>();
        for (BeanMethod method : sharing) {
            Optional<Bean<?>> bean = beanOf(method);
            bean.ifPresent(later -> active.removeIf(earlier ->
                    beanOf(earlier).filter(other -> replaces(later, other)).isPresent()));
            if (bean.isPresent() || BeanMethod.isMessageDriven(method.beanClass())) {
                active.add(method);
            }
        }
        return active;
    }

    /**
     * Returns the bean that the method belongs to. Several beans can report the same bean class, because a producer
     * reports the class that declares it. Among those, the bean whose types include the most supertypes of that class
     * is chosen.
     */
    private Optional<Bean<?>> beanOf(BeanMethod method) {
        return components.beans().stream()
                .filter(bean -> bean.getBeanClass() == method.beanClass())
                .max(Comparator.comparingLong(bean -> countSupertypes(bean, method.beanClass())));
    }

    /** Counts those of the bean's types that the class extends or implements. */
    private static long countSupertypes(Bean<?> bean, Class<?> beanClass) {
        return bean.getTypes().stream()
                .filter(type -> DeclaredTypes.raw(type).isAssignableFrom(beanClass))
                .count();
    }

    /**
     * Returns whether {@code later} replaces {@code earlier}, for example as an alternative: both beans match the same
     * injection points, and the container chooses one bean for all of them.
     */
    private static boolean replaces(Bean<?> later, Bean<?> earlier) {
        boolean isSubclass = earlier.getBeanClass().isAssignableFrom(later.getBeanClass());
        if (isSpecialization(later, earlier)) {
            return true;
        }
        boolean isChosen = (later.isAlternative() && (isSubclass || earlier.isAlternative()))
                || Quarkus.isDefaultBean(earlier.getBeanClass());
        return isChosen && competes(later, earlier);
    }

    /** Returns whether {@code later} has a type and all qualifiers of {@code earlier}. */
    private static boolean competes(Bean<?> later, Bean<?> earlier) {
        boolean isSubclass = earlier.getBeanClass().isAssignableFrom(later.getBeanClass());
        // Compare the bean types with their type arguments, unless one bean class extends the other. For example, a
        // Handler<Order> and a Handler<Refund> match different injection points, so neither replaces the other.
        Function<Bean<?>, List<Type>> types = bean -> bean.getTypes().stream()
                .filter(type -> type != Object.class && type != Serializable.class)
                .<Type>map(type -> isSubclass ? DeclaredTypes.raw(type) : type)
                .toList();
        return !Collections.disjoint(types.apply(later), types.apply(earlier))
                && earlier.getQualifiers().stream()
                        .allMatch(each ->
                                each instanceof Named || later.getQualifiers().contains(each));
    }

    /** Returns whether one bean specializes the other. Payara still lists a bean that another bean specializes. */
    private static boolean isSpecialization(Bean<?> later, Bean<?> earlier) {
        return earlier.getBeanClass().isAssignableFrom(later.getBeanClass())
                && DeclaredTypes.superclasses(later.getBeanClass()).stream()
                        .takeWhile(type -> type != earlier.getBeanClass())
                        .allMatch(type -> type.isAnnotationPresent(Specializes.class));
    }

    /**
     * Returns whether the application seems to use only one of the beans that share an operation name, so that the
     * shared name does no harm. This cannot be proven, because the application may look up the other beans at run time.
     */
    private boolean seemsToUseOnlyOne(List<BeanMethod> active) {
        long injected = active.stream()
                .filter(method -> method.servesRequests()
                        || beanOf(method).filter(this::isInjected).isPresent())
                .count();
        // Count only the classes that are annotated as beans, because bean-discovery-mode="all" makes every base class
        // a bean.
        long declared = active.stream()
                .filter(method -> method.isEjb() || hasScopeOrStereotype(method.beanClass()))
                .count();
        return (injected > 0 ? injected : declared) == 1;
    }

    private boolean hasScopeOrStereotype(Class<?> beanClass) {
        return Arrays.stream(beanClass.getAnnotations())
                .map(Annotation::annotationType)
                .anyMatch(type -> container.isScope(type) || container.isStereotype(type));
    }

    private boolean isInjected(Bean<?> bean) {
        return findInjectedTypes(bean).findAny().isPresent();
    }

    private Stream<Class<?>> findInjectedTypes(Bean<?> bean) {
        return components.beans().stream()
                .flatMap(other -> other.getInjectionPoints().stream())
                .filter(point -> !point.isDelegate() && bean.getQualifiers().containsAll(point.getQualifiers()))
                .<Class<?>>map(SharedOperations::requiredClass)
                .filter(required -> required != Object.class && hasType(bean, required));
    }

    private static boolean hasType(Bean<?> bean, Class<?> type) {
        return bean.getTypes().stream().map(DeclaredTypes::raw).anyMatch(type::equals);
    }

    private static Class<?> requiredClass(InjectionPoint point) {
        Class<?> declared = DeclaredTypes.raw(point.getType());
        return Provider.class.isAssignableFrom(declared) && point.getType() instanceof ParameterizedType lookup
                ? DeclaredTypes.raw(lookup.getActualTypeArguments()[0])
                : declared;
    }
}
