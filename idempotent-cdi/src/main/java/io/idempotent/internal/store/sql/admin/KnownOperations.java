// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
package io.idempotent.internal.store.sql.admin;

import io.idempotent.internal.protocol.operation.Operation;
import java.util.function.Function;
import io.idempotent.internal.value.key.KeyLayout;
import java.util.Map;
/**
 * The operations that this node knows. More may be added later.
 *
 * @param layouts returns how the text of a key is composed, by the name of its operation
 */
public record KnownOperations(Map<String, Operation> byName, Function<String, KeyLayout> layouts) {}
