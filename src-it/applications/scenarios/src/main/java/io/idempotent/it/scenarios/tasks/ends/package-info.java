// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The application of {@code TransactionEndsIT}, whose methods persist entities and do not flush. */
package io.idempotent.it.scenarios.tasks.ends;
