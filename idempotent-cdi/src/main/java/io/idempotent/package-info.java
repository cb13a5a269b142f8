// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * The API that an application imports.
 *
 * <p>Annotate a method with {@link io.idempotent.Idempotent}, or define an operation in code with
 * {@link io.idempotent.Idempotency}. While the method runs, {@link io.idempotent.IdempotencyContext} gives it access to
 * the current attempt. A rejected call gets an {@link io.idempotent.IdempotencyException}, whose
 * {@link io.idempotent.Refusal} names the reason. Calls fire an {@link io.idempotent.IdempotencyEvent} for metrics and
 * logs, and operators inspect and resolve the stored records through {@link io.idempotent.IdempotencyRecords}.
 *
 * <p>This package depends only on the Java platform and on the few Jakarta annotations that its types carry. It uses no
 * other package of this library, except that the bean {@link io.idempotent.IdempotentForm} asks the library's runtime for
 * its setting.
 */
@NullMarked
package io.idempotent;

import org.jspecify.annotations.NullMarked;
