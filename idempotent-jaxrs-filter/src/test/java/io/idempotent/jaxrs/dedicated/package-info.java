// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/**
 * The tests that start a dedicated server. Each of them stops the server that the subclasses of {@code OnServer} share. Classes
 * run in alphabetical order, so those of this package come after the subclasses, and the shared server starts only once.
 */
package io.idempotent.jaxrs.dedicated;
