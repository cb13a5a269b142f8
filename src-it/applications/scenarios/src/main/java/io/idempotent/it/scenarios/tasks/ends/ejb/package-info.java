// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The EJBs of the application of {@code TransactionEndsIT}. */
package io.idempotent.it.scenarios.tasks.ends.ejb;
