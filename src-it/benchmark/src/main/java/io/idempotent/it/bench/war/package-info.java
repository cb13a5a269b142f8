// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** The application that the benchmark deploys on Payara Micro. */
@NullMarked
package io.idempotent.it.bench.war;

import org.jspecify.annotations.NullMarked;
