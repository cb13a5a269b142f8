// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** Classifies the application's providers and serializers as repeatable or opaque. It reads no resource method. */
@NullMarked
package io.idempotent.jaxrs.internal.provider;

import org.jspecify.annotations.NullMarked;
