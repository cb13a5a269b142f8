// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** For the tests of applications: an artifact of its own, with the classifier {@code testkit}. */
package io.idempotent.testkit;
