// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.spi;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

import io.idempotent.Idempotent;
import io.idempotent.KeyType;

/**
 * The annotation that binds a method: on the method, else on the bean's class or the closest of its superclasses; on
 * each of them directly, or through a stereotype or another binding that carries it.
 *
 * @param annotation the annotation
 * @param boundClass the annotated class; empty if the method itself is annotated
 * @deprecated not for applications: this type connects the library's two jars
 */
@Deprecated(since = "1.1.0")
public record Binding(Idempotent annotation, Optional<Class<?>> boundClass) {

    /**
     * Finds the annotation of a method.
     *
     * @param method the method
     * @param beanClass the class of the bean, or a generated subclass, which carries only what is inherited
     * @return the annotation; empty if the method is not idempotent
     */
    public static Optional<Binding> find(Method method, Class<?> beanClass) {
        return on(method)
                .map(annotation -> new Binding(annotation, Optional.empty()))
                .or(() -> inHierarchy(beanClass))
                .or(() -> onClass(method.getDeclaringClass()));
    }

    /**
     * Whether the method or a class is annotated.
     *
     * @return true for the method itself
     */
    public boolean isOnMethod() {
        return boundClass.isEmpty();
    }

    /**
     * Returns where the key of a method comes from, also before the application has started.
     *
     * @param method the method
     * @param beanClass the class of the bean
     * @return the place in the request; empty if the key does not come with the request
     */
    public static Optional<KeyType> inRequest(Method method, Class<?> beanClass) {
        return find(method, beanClass).map(found -> found.annotation.type()).filter(type -> !type.isFromArguments());
    }

    /**
     * Returns the key header that a method names itself, also before the application has started.
     *
     * @param method the method
     * @param beanClass the class of the bean
     * @return the header's name; empty if the settings name it
     */
    public static Optional<String> keyHeader(Method method, Class<?> beanClass) {
        return find(method, beanClass)
                .map(found -> found.annotation.keyHeader())
                .filter(name -> !name.isEmpty());
    }

    private static Optional<Binding> inHierarchy(Class<?> beanClass) {
        Optional<Binding> found = Optional.empty();
        for (Class<?> type = beanClass; type != null && found.isEmpty(); type = type.getSuperclass()) {
            found = onClass(type);
        }
        return found;
    }

    private static Optional<Binding> onClass(Class<?> type) {
        return on(type).map(annotation -> new Binding(annotation, Optional.of(type)));
    }

    /**
     * Finds the annotation of a method or class by itself.
     *
     * @param element a method or class
     * @return the annotation on the element, directly or through another annotation; not what a class inherits
     */
    public static Optional<Idempotent> on(AnnotatedElement element) {
        return on(element, new HashSet<>());
    }

    private static Optional<Idempotent> on(AnnotatedElement element, Set<Class<?>> seen) {
        Optional<Idempotent> found = Optional.ofNullable(element.getDeclaredAnnotation(Idempotent.class));
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            Class<? extends Annotation> type = annotation.annotationType();
            if (found.isEmpty() && !type.getName().startsWith("java.lang.") && seen.add(type)) {
                found = on(type, seen);
            }
        }
        return found;
    }
}
