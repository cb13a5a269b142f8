// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The part of the tasks application that needs EJBs or JNDI. */
package io.idempotent.it.scenarios.tasks.ejb;
