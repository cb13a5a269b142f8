// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import java.util.Map;
import java.util.function.Function;

import io.idempotent.internal.protocol.operation.Operation;
import io.idempotent.internal.value.key.KeyLayout;

/**
 * The operations that this node knows. More may be added later.
 *
 * @param layouts returns how the text of a key is composed, by the name of its operation
 */
public record KnownOperations(Map<String, Operation> byName, Function<String, KeyLayout> layouts) {}
