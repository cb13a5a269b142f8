// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors
/** A durable store on MongoDB. It knows neither Quarkus nor the shop, so you can copy it into your application. */
@NullMarked
package store;

import org.jspecify.annotations.NullMarked;
