// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Serves the HTTP jar behind the bean {@code HttpBridge}.
 *
 * <p>{@code ResourceOperations} finds the {@code KeyedMethod} of a resource method. That object begins a request's
 * attempt, and passes it to the method's interceptor through a {@code Handover}.
 * {@code RollbackCheck} observes the transaction of a resource method, so that its response does not hide a rollback.
 */
@NullMarked
package io.idempotent.internal.cdi.request;

import org.jspecify.annotations.NullMarked;
