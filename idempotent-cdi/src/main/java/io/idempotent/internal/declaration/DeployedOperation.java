// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.declaration;

import java.lang.reflect.Type;
import java.util.Optional;

import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.value.key.KeyTemplate;

/**
 * An operation with the declarations that its stored records depend on.
 *
 * @param operation the operation
 * @param keys reads the key from the method's arguments; {@code KeyTemplate.none()} if each call passes its key
 * @param result the declared type of the result that is replayed to duplicates
 * @param method the annotated method; empty if the operation was defined with a builder
 */
public record DeployedOperation(Operation operation, KeyTemplate keys, Type result, Optional<BeanMethod> method) {

    public String name() {
        return operation.name();
    }
}
