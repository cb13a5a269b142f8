// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The analysis of resource methods from 1.0.0, for applications without strict replay. It gets no new patterns. */
@NullMarked
package io.idempotent.jaxrs.internal.legacy;

import org.jspecify.annotations.NullMarked;
