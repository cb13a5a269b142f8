// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The application of {@code DuplicateMomentsIT}, whose endpoints return JPA entities. */
package io.idempotent.it.scenarios.tasks;
