// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.junit.internal;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import jakarta.validation.BootstrapConfiguration;
import jakarta.validation.executable.ExecutableType;
import jakarta.validation.executable.ValidateOnExecution;
import jakarta.validation.metadata.BeanDescriptor;
import jakarta.validation.metadata.MethodDescriptor;
import jakarta.validation.metadata.MethodType;

/**
 * Decides which methods and constructors of a bean are validated, by the rules of the Bean Validation specification.
 *
 * @param bean the constraints of the bean's class
 * @param settings the content of {@code META-INF/validation.xml}, or its defaults
 */
record ValidatedExecutables(BeanDescriptor bean, BootstrapConfiguration settings) {
    boolean contains(Executable executable) {
        return settings.isExecutableValidationEnabled()
                && !Modifier.isStatic(executable.getModifiers())
                && !Modifier.isPrivate(executable.getModifiers())
                && kindIfConstrained(executable)
                        .filter(kind -> isEnabled(executable, kind))
                        .isPresent();
    }

    private Optional<ExecutableType> kindIfConstrained(Executable executable) {
        if (executable instanceof Constructor) {
            return Optional.ofNullable(bean.getConstraintsForConstructor(executable.getParameterTypes()))
                    .map(any -> ExecutableType.CONSTRUCTORS);
        }
        MethodDescriptor method = bean.getConstraintsForMethod(executable.getName(), executable.getParameterTypes());
        return Optional.ofNullable(method)
                .map(constrained ->
                        bean.getConstrainedMethods(MethodType.GETTER).contains(constrained)
                                ? ExecutableType.GETTER_METHODS
                                : ExecutableType.NON_GETTER_METHODS);
    }

    /** {@code @ValidateOnExecution} counts on the method that is overridden, and otherwise on that method's type. */
    private boolean isEnabled(Executable executable, ExecutableType kind) {
        Executable first = firstDeclaration(executable);
        ValidateOnExecution own = first.getAnnotation(ValidateOnExecution.class);
        if (own != null) {
            return List.of(own.type()).contains(ExecutableType.IMPLICIT) || covers(own, kind);
        }
        ValidateOnExecution ofType = first.getDeclaringClass().getAnnotation(ValidateOnExecution.class);
        return (ofType == null || List.of(ofType.type()).contains(ExecutableType.IMPLICIT))
                ? settings.getDefaultValidatedExecutableTypes().contains(kind)
                : covers(ofType, kind);
    }

    private static boolean covers(ValidateOnExecution annotation, ExecutableType kind) {
        return Stream.of(annotation.type()).anyMatch(type -> type == kind || type == ExecutableType.ALL);
    }

    private Executable firstDeclaration(Executable executable) {
        return ProjectClasses.withSupertypes(bean.getElementClass())
                .<Executable>flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(method -> method.getName().equals(executable.getName())
                        && Arrays.equals(method.getParameterTypes(), executable.getParameterTypes()))
                .reduce((lower, higher) -> higher)
                .orElse(executable);
    }
}
