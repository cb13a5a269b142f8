// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Workarounds for particular servers and providers. Each class names the products and versions that need it, and its
 * tests.
 *
 * <p>The classes are mostly independent, and other packages call them so that they need not recognize a
 * product. Optional APIs are used by reflection, or from a class that is loaded only if the API is present.
 * {@code Mutiny} makes that check for {@code Unis}, and {@code CallersLoop} for {@code VertxContexts}. The
 * classes that know a scheduler are in {@code timer}.
 *
 * <p>Internal: may change any day.
 */
@NullMarked
package io.idempotent.internal.server;

import org.jspecify.annotations.NullMarked;
