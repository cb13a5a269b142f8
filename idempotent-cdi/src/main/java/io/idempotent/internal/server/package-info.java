// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * Has the workarounds for particular servers and providers, with one folder for each product. The classes of this
 * package serve several products. Each class names the products and versions that need it, and its tests.
 *
 * <p>Other packages call these classes so that they need not recognize a product. Optional APIs are used by reflection,
 * or from a class that is loaded only if the API is present.
 */
@NullMarked
package io.idempotent.internal.server;

import org.jspecify.annotations.NullMarked;
