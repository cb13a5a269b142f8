// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

/**
 * Workarounds for JAX-RS runtimes and servlet containers. No other package names a product.
 *
 * <p>Other packages call classes such as {@code Jersey}, {@code Resteasy}, {@code Quarkus}, {@code DirectWriters} and
 * {@code Servlets} on every runtime, and these classes check for themselves whether a workaround applies. Classes that
 * need an optional dependency, such as {@code QuarkusResponse} and {@code ServletBody}, are loaded only through them.
 * The {@code Workaround} annotation names the product, the versions and the test of each workaround.
 *
 * <p>This package is internal and may change in any release.
 */
@NullMarked
package io.idempotent.jaxrs.internal.platform;

import org.jspecify.annotations.NullMarked;
