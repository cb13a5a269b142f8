// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.deployment;

import java.util.List;

import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;

/**
 * What was found at deployment, which on some servers is another process: the bean classes with idempotent methods, and what the
 * application provides for the library. So it is handed on as a bean that holds names, and makes itself.
 */
public class IdempotentClasses implements SyntheticBeanCreator<IdempotentClasses> {
    static final String NAMES = "names";
    static final String PROVIDED = "provided";
    static final String INJECTS_CONTEXT = "injectsContext";

    private final List<String> names;
    private final List<String> provided;
    private final boolean injectsContext;

    /** For the container. */
    public IdempotentClasses() {
        this(List.of(), List.of(), false);
    }

    private IdempotentClasses(List<String> names, List<String> provided, boolean injectsContext) {
        this.names = List.copyOf(names);
        this.provided = List.copyOf(provided);
        this.injectsContext = injectsContext;
    }

    public List<String> names() {
        return names;
    }

    /** Whether the application has a bean of one of the types that it may implement. */
    public boolean provides(Class<?> type) {
        return provided.contains(type.getName());
    }

    /** Whether any bean or interceptor is given the context, and so can read fencing tokens. */
    public boolean injectsContext() {
        return injectsContext;
    }

    @Override
    public IdempotentClasses create(Instance<Object> lookup, Parameters parameters) {
        return new IdempotentClasses(
                List.of(parameters.get(NAMES, String[].class)),
                List.of(parameters.get(PROVIDED, String[].class)),
                parameters.get(INJECTS_CONTEXT, Boolean.class));
    }
}
