// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.check;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;

import io.idempotent.internal.support.settings.Message;
import io.idempotent.internal.support.settings.Problem;

/**
 * Carries the findings of {@link DeploymentChecks} to the running application: the bean classes with idempotent
 * methods, and the library's interfaces, such as {@code ResultCodec}, that the application implements as beans. On some
 * servers the deployment checks run in another process, so this synthetic bean holds class names instead of classes.
 * The class is also its own {@link SyntheticBeanCreator}.
 */
public class IdempotentClasses implements SyntheticBeanCreator<IdempotentClasses> {
    static final String NAMES = "names";
    static final String PROVIDED = "provided";
    static final String WARNINGS = "warnings";
    static final String INJECTS_CONTEXT = "injectsContext";

    private final List<String> names;
    private final List<String> provided;
    private final boolean injectsContext;
    private final List<String> warnings;

    /** Creates the empty instance on which the container calls {@link #create}. */
    public IdempotentClasses() {
        this(List.of(), List.of(), false, List.of());
    }

    private IdempotentClasses(
            List<String> names, List<String> provided, boolean injectsContext, List<String> warnings) {
        this.warnings = List.copyOf(warnings);
        this.names = List.copyOf(names);
        this.provided = List.copyOf(provided);
        this.injectsContext = injectsContext;
    }

    public List<String> names() {
        return names;
    }

    /**
     * Returns whether the application has a bean of the given type, which is one of {@link DeploymentChecks#PROVIDED}.
     */
    public boolean provides(Class<?> type) {
        return provided.contains(type.getName());
    }

    /**
     * Returns whether any bean or interceptor receives the {@code IdempotencyContext}. Such a class can read a call's
     * fencing token, the number that grows with each reservation of a key.
     */
    public boolean injectsContext() {
        return injectsContext;
    }

    /** Returns three strings for each warning, because a synthetic bean takes only simple values as parameters. */
    static String[] flattened(Collection<Problem> warnings) {
        return warnings.stream()
                .flatMap(warning -> Stream.of(warning.message().name(), warning.place(), warning.text()))
                .toArray(String[]::new);
    }

    /** Returns the warnings of {@link ClassChecks}, which are logged at startup. */
    public List<Problem> warnings() {
        return IntStream.iterate(0, i -> i < warnings.size(), i -> i + 3)
                .mapToObj(i -> new Problem(Message.valueOf(warnings.get(i)), warnings.get(i + 1), warnings.get(i + 2)))
                .toList();
    }

    @Override
    public IdempotentClasses create(Instance<Object> lookup, Parameters parameters) {
        return new IdempotentClasses(
                List.of(parameters.get(NAMES, String[].class)),
                List.of(parameters.get(PROVIDED, String[].class)),
                parameters.get(INJECTS_CONTEXT, Boolean.class),
                List.of(parameters.get(WARNINGS, String[].class)));
    }
}
