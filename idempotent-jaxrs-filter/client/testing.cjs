// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

// Replaces the client in a front end's unit tests. Each request reaches the test's own stub unchanged, without a key,
// and no state outlives a test. This file is CommonJS, because Jest loads no ES module by default.

/** @import * as Api from "./fetch-once.js" with { "resolution-mode": "import" } */

exports.AlreadySubmitted = class AlreadySubmitted extends Error {
  name = "AlreadySubmitted";
  message = "Your earlier request may have succeeded. Check that before you send another.";
};

/** @type {typeof Api.fetchOnce} */
exports.fetchOnce = (resource, init) => (init === undefined ? fetch(resource) : fetch(resource, init));

/** @type {typeof Api.fetchToken} */
exports.fetchToken = async () => "test-token";

/** @type {typeof Api.withKeyScope} */
exports.withKeyScope = async (_name, handler) => handler(/** @type {Api.KeyScope} */ ({}));

/** @type {typeof Api.interceptOnce} */
exports.interceptOnce = (request, next) => (subscriber) => {
  const subscription = next(request).subscribe(subscriber);
  return () => subscription.unsubscribe();
};

/** A request without an adapter uses that of its instance, which a test may have replaced. */
exports.adapterOnce = () => undefined;
