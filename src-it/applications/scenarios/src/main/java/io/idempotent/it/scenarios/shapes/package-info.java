// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Each way to shape a response, with and without the annotation. */
@NullMarked
package io.idempotent.it.scenarios.shapes;

import org.jspecify.annotations.NullMarked;
