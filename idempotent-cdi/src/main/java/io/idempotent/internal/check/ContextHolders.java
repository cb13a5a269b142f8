// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.MalformedParameterizedTypeException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.stream.Stream;

import io.idempotent.IdempotencyContext;
import io.idempotent.internal.declaration.Modules;
import io.idempotent.internal.support.types.DeclaredTypes;

/**
 * Finds the beans that inject or otherwise receive an {@link IdempotencyContext}. Such a bean, and any code that it
 * passes the context to, can read a call's fencing token: the number that grows with each reservation of a key.
 */
final class ContextHolders {
    private ContextHolders() {}

    /**
     * Returns whether the class has a field or parameter of type {@link IdempotencyContext}, or of a generic type such
     * as {@code Instance<IdempotencyContext>}.
     */
    static boolean holdsContext(String beanClass) {
        return Modules.load(beanClass).stream()
                .filter(type -> !RetainedBeans.class.isAssignableFrom(type))
                .flatMap(type -> DeclaredTypes.superclasses(type).stream())
                .anyMatch(ContextHolders::declaresContext);
    }

    private static boolean declaresContext(Class<?> type) {
        try {
            if (DeclaredTypes.fields(type).stream().map(Field::getGenericType).anyMatch(ContextHolders::isContext)) {
                return true;
            }
            Stream<Executable> executables =
                    Stream.concat(Arrays.stream(type.getDeclaredConstructors()), DeclaredTypes.methods(type).stream());
            return executables
                    .flatMap(executable -> Arrays.stream(executable.getGenericParameterTypes()))
                    .anyMatch(ContextHolders::isContext);
        } catch (LinkageError | TypeNotPresentException | MalformedParameterizedTypeException optionalDependency) {
            return DeclaredTypes.fields(type).stream().map(Field::getType).anyMatch(ContextHolders::isContext);
        }
    }

    private static boolean isContext(Type type) {
        return type == IdempotencyContext.class
                || (type instanceof ParameterizedType generic
                        && Arrays.asList(generic.getActualTypeArguments()).contains(IdempotencyContext.class));
    }
}
