// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** An application that takes orders and ships them. The tests deploy it twice, as two services with a database each. */
package io.idempotent.it.outbox;
