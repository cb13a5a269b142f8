// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.cdi;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

import io.idempotent.internal.deployment.BeanMethod;
import io.idempotent.internal.operation.Operation;

/**
 * An operation with the declarations that its records depend on.
 *
 * @param operation the operation
 * @param result the declared type of what a duplicate gets
 * @param method its method; empty if a program has defined it
 */
public record DeployedOperation(Operation operation, Type result, Optional<BeanMethod> method) {
    /** The operations of a running application, as far as they are resolved. For the test kit. */
    public static List<DeployedOperation> allOf(IdempotencyRuntime runtime) {
        return runtime.started().operations().deployed();
    }

    public String name() {
        return operation.name();
    }
}
