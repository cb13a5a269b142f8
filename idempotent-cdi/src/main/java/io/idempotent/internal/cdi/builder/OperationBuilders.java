// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi.builder;

import java.lang.reflect.Type;

import jakarta.enterprise.util.TypeLiteral;

import io.idempotent.Idempotency;
import io.idempotent.OperationBuilder;
import io.idempotent.internal.cdi.runtime.LazyLibrary;
import io.idempotent.internal.cdi.runtime.Library;
import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.support.settings.Overrides;

/** Implements {@link Idempotency}, whose builders create a {@link DefinedOperation}. Thread-safe. */
public record OperationBuilders(LazyLibrary library) implements Idempotency {
    @Override
    public OperationBuilder<Void> operation(String name) {
        return createBuilder(name, Void.class);
    }

    @Override
    public <T> OperationBuilder<T> operation(String name, Class<T> result) {
        return createBuilder(name, result);
    }

    @Override
    public <T> OperationBuilder<T> operation(String name, TypeLiteral<T> result) {
        return createBuilder(name, result.getType());
    }

    private <T> OperationBuilder<T> createBuilder(String name, Type result) {
        return new OperationBuilder<>(name, (members, boundary) -> {
            Library started = library.started(members.containsKey(Overrides.DATASOURCE));
            Operation operation = started.operations().of(members, result, boundary);
            return new DefinedOperation<>(
                    started.drivers(), started.callFactory(), started.boundaries(), operation, result != Void.class);
        });
    }
}
