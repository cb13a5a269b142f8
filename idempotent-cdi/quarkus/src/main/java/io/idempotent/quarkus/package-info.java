// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** What only a Quarkus application needs. The artifact also brings the extensions that the library uses. */
@NullMarked
package io.idempotent.quarkus;

import org.jspecify.annotations.NullMarked;
