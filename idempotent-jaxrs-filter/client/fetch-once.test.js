// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

// Tests the client's rules with a manual clock. FormsIT runs the client in three browsers against a real server.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { afterEach, beforeEach, mock, test } from "node:test";
import axios from "axios";
import testing from "./testing.cjs";

const ORDERS = "https://shop.example/orders";
const SECOND = 1000;
const HOUR = 3600 * SECOND;

let client;
let orders;
let records;
// The next request with such a body gets this status, or loses its response if the value is "lost".
let faults;
let userAgrees;

async function serve(resource, init) {
  const request = new Request(resource, init);
  const tenant = request.headers.get("X-Tenant") ?? "";
  const key = tenant + request.headers.get("Idempotency-Key");
  const body = await request.text();
  const fault = faults[body];
  delete faults[body];
  if (typeof fault === "number") return new Response(null, { status: fault });
  const isReplay = records.has(key);
  if (isReplay && records.get(key) !== body) return Response.json({ code: "key-reused" }, { status: 422 });
  if (!isReplay) orders.push(tenant + body);
  records.set(key, body);
  if (fault === "lost") throw new TypeError("The response is lost.");
  return new Response(tenant + body, { status: 201, headers: isReplay ? { "Idempotent-Replayed": "true" } : {} });
}

async function loadPage() {
  client = await import(`./fetch-once.js?${randomUUID()}`);
}

function setServiceWorker(controller) {
  Object.defineProperty(globalThis, "navigator", { value: { serviceWorker: { controller } }, configurable: true });
}

function post(body, options) {
  return client.fetchOnce(ORDERS, { method: "POST", body }, options);
}

async function order(body, options) {
  if (!(await post(body, options)).ok) throw new Error("The order has failed.");
}

const HANDLERS = {
  async sequential(items, scope) {
    for (const item of items) await order(item, { scope });
  },
  async "with actions"(items, scope) {
    for (const item of items) await order(item, { scope, action: item.toLowerCase() });
  },
  parallel: (items, scope) => Promise.all([...items].map((item) => order(item, { scope }))),
  "catching its errors": (items, scope) => HANDLERS.sequential(items, scope).catch(() => {}),
  "without await": (items, scope) => void HANDLERS.parallel(items, scope).catch(() => {}),
};

/** Orders each letter with a request of its own, and returns the error, if any. A capital is an edited request. */
function checkout(items, handler = HANDLERS.sequential) {
  return client.withKeyScope("checkout", (scope) => handler(items, scope)).catch((error) => error);
}

function assertOutcome(items, questions) {
  assert.deepEqual([orders.toSorted().join(""), confirm.mock.callCount()], [items, questions]);
}

beforeEach(async () => {
  orders = [];
  records = new Map();
  faults = {};
  userAgrees = false;
  globalThis.fetch = mock.fn(serve);
  globalThis.confirm = mock.fn(() => userAgrees);
  globalThis.sessionStorage = Object.create({ getItem() {} });
  setServiceWorker(null);
  mock.timers.enable({ apis: ["setTimeout", "Date"], now: HOUR });
  await loadPage();
});

afterEach(() => mock.reset());

test("the exports are the promised ones", () => {
  const names = "AlreadySubmitted,adapterOnce,fetchOnce,fetchToken,interceptOnce,withKeyScope";
  assert.equal(Object.keys(client).join(), names);
  assert.equal(Object.keys(testing).toSorted().join(), names);
});

for (const [kind, handler] of Object.entries(HANDLERS)) {
  const click = (items) => checkout(items, handler);

  for (const fault of ["lost", 503]) {
    test(`scope, ${kind}, ${fault}: a retry repeats nothing, and a second checkout runs`, async () => {
      faults = { b: fault };
      await click("abc");
      await loadPage();
      await click("abc");
      assertOutcome("abc", 0);
      assert.deepEqual(Object.keys(sessionStorage), []);
      mock.timers.tick(SECOND);
      await click("abc");
      assertOutcome("aabbcc", 0);
    });
  }

  test(`scope, ${kind}: a double click counts once, but equal requests of one click all count`, async () => {
    await Promise.all([click("aab"), click("aab")]);
    await click("aab");
    assertOutcome("aab", 0);
  });

  test(`scope, ${kind}: different checkouts in quick succession all run`, async () => {
    for (const items of ["ab", "cd", "ab"]) {
      await click(items);
      mock.timers.tick(300);
    }
    assertOutcome("aabbcd", 0);
  });

  test(`scope, ${kind}: an edit of a request that has run needs the user's consent`, async () => {
    faults = { b: "lost" };
    await click("ab");
    await click("Ab");
    assertOutcome("ab", 1);
    userAgrees = true;
    await click("Ab");
    assertOutcome("Aab", 2);
  });

  for (const agrees of [false, true]) {
    test(`scope, ${kind}: hours later, the user is asked once, and answers ${agrees}`, async () => {
      faults = { c: 503 };
      await click("abc");
      mock.timers.tick(HOUR);
      userAgrees = agrees;
      await click("abc");
      assertOutcome(agrees ? "aabbc" : "abc", 1);
    });
  }
}

for (const [next, expected] of Object.entries({ cb: "bc", abc: "abc", bcA: "Abc" })) {
  test(`scope: after a rejection of a, the basket ${next} repeats nothing`, async () => {
    faults = { a: 409 };
    await checkout("abc", HANDLERS.parallel);
    mock.timers.tick(SECOND);
    await checkout(next);
    assertOutcome(expected, 0);
  });
}

// The page has seen "a" succeed, so the next "a" is a new order. It has no response to "b", so the next "b" is a retry.
for (const [kind, failed, next, omitted, expected] of [
  ["with actions", "b", "c", "b", "bcz"],
  ["sequential", "ab", "a", "b", "abz"],
  ["sequential", "ab", "b", "a", "aabz"],
]) {
  test(`scope: after ${failed} has failed and ${next} has succeeded, ${omitted} results in ${expected}`, async () => {
    faults = { b: "lost" };
    for (const items of [failed, next, "z", omitted]) await checkout(items, HANDLERS[kind]).then(loadPage);
    assertOutcome(expected, 0);
    assert.deepEqual(Object.keys(sessionStorage), []);
  });
}

test("scope: an edit that equals an omitted request needs the user's consent at each click", async () => {
  faults = { b: 503, B: "lost" };
  for (const items of ["ab", "a", "B", "b", "b"]) await checkout(items);
  assertOutcome("Ba", 2);
});

test("scope: an omitted request that has never run needs no question", async () => {
  faults = { b: 503 };
  for (const items of ["ab", "a", "b"]) await checkout(items);
  assertOutcome("ab", 0);
});

test("scope: if an omitted request fails again, its edit needs the user's consent", async () => {
  faults = { b: 503 };
  for (const items of ["ab", "a"]) await checkout(items);
  faults = { b: "lost" };
  for (const items of ["b", "B"]) await checkout(items);
  assertOutcome("ab", 1);
});

test("scope: a failed click retains a key that an overlapping click has ended", async () => {
  faults = { b: "lost" };
  await client.withKeyScope("checkout", async (scope) => {
    await order("a", { scope });
    await checkout("a");
    await assert.rejects(order("b", { scope }));
  });
  await loadPage();
  await checkout("ab");
  assertOutcome("ab", 0);
});

test("scope: if the handler returns despite a rejection, the next click asks", async () => {
  faults = { b: 409 };
  await checkout("ab", HANDLERS["catching its errors"]);
  mock.timers.tick(SECOND);
  await checkout("ab");
  assertOutcome("ab", 1);
});

test("scope: the handler's own retry has the same key, and ends the scope", async () => {
  faults = { a: "lost" };
  await client.withKeyScope("checkout", (scope) => order("a", { scope }).catch(() => order("a", { scope })));
  assertOutcome("a", 0);
  assert.deepEqual(Object.keys(sessionStorage), []);
});

test("scope: neither a handler that throws nor one that sends nothing ends it", async () => {
  const failure = new Error("The next page is missing.");
  const failing = (items, scope) => HANDLERS.sequential(items, scope).then(() => Promise.reject(failure));
  assert.equal(await checkout("ab", failing), failure);
  await checkout("");
  await loadPage();
  await checkout("ab");
  assertOutcome("ab", 0);
});

test("scope: a wrong call names its remedy, and sends nothing", async () => {
  const ended = await client.withKeyScope("checkout", (scope) => scope);
  await assert.rejects(post("a", { scope: ended }), /await each request/);
  await assert.rejects(post("a", { scope: "checkout" }), /argument of withKeyScope/);
  await assert.rejects(post("a", ended), /Pass the scope as in/);
  await assert.rejects(client.fetchOnce(ORDERS, { method: "POST", body: "a", scope: ended }), /Pass the scope as in/);
  await assert.rejects(client.withKeyScope(order), /Pass a name/);
  assertOutcome("", 0);
});

test("an old key that has never run needs no question", async () => {
  faults = { a: 503 };
  await post("a");
  mock.timers.tick(HOUR);
  await order("a");
  assertOutcome("a", 0);
});

const OLD_KEYS = {
  "an old key": () => mock.timers.tick(HOUR),
  "a key of 1.5.0"() {
    sessionStorage[`fetchOnce POST ${ORDERS}`] = JSON.stringify({ key: [...records.keys()][0], user: null });
  },
};

for (const [kind, makeKeyOld] of Object.entries(OLD_KEYS)) {
  for (const [option, expected, questions] of [
    ["confirmNew", "a", 1],
    ["confirmRepeat", "aa", 0],
  ]) {
    test(`with ${kind}, an equal request whose ${option} agrees results in ${expected}`, async () => {
      faults = { a: "lost" };
      await assert.rejects(post("a"));
      makeKeyOld();
      await order("a", { [option]: () => true });
      assertOutcome(expected, questions);
    });
  }
}

test("a worker, which has no dialog, gets the replay for an old key", async () => {
  delete globalThis.confirm;
  faults = { a: "lost" };
  await assert.rejects(post("a"));
  mock.timers.tick(HOUR);
  await order("a", { confirmNew: () => true });
  assert.deepEqual(orders, ["a"]);
});

test("a failed retry does not make an old key young", async () => {
  faults = { a: "lost" };
  await assert.rejects(post("a"));
  mock.timers.tick(HOUR);
  faults = { a: 503 };
  await post("a");
  userAgrees = true;
  await order("a");
  assertOutcome("aa", 1);
});

test("a timeout during the question leaves the key", async () => {
  faults = { a: "lost" };
  await assert.rejects(post("a"));
  mock.timers.tick(HOUR);
  const timeout = new AbortController();
  const init = { method: "POST", body: "a", signal: timeout.signal };
  await assert.rejects(client.fetchOnce(ORDERS, init, { confirmRepeat: () => timeout.abort() }));
  await order("a");
  assertOutcome("a", 1);
});

test("requests that cannot be compared need the user's consent", async () => {
  mock.method(Request.prototype, "arrayBuffer", () => Promise.reject(new Error("The body is unreadable.")));
  await order("a");
  await assert.rejects(post("a"), client.AlreadySubmitted);
  assertOutcome("a", 1);
});

test("the request's properties reach fetch", async () => {
  const init = {
    method: "PUT",
    cache: "no-store",
    credentials: "include",
    keepalive: true,
    mode: "same-origin",
    referrer: "",
    referrerPolicy: "no-referrer",
  };
  await client.fetchOnce(ORDERS, init, { action: 1 });
  await client.fetchOnce(new Request(ORDERS, init), {}, { action: 2 });
  assert.equal(fetch.mock.callCount(), 2);
  for (const call of fetch.mock.calls) {
    const sent = new Request(...call.arguments);
    for (const [name, value] of Object.entries(init)) assert.equal(sent[name], value, name);
  }
});

function createApi() {
  return axios.create({ adapter: "fetch", env: { fetch: (request, init) => fetch(request, init) } });
}

// Each function returns the body of a success, and throws otherwise.
const LIBRARIES = {
  async fetch(body, headers) {
    const response = await client.fetchOnce(ORDERS, { method: "POST", body, headers });
    assert.ok(response.ok);
    return response.text();
  },
  async axios(body, headers) {
    const api = createApi();
    return (await api.post(ORDERS, body, { headers, adapter: client.adapterOnce(axios, api) })).data;
  },
  async "axios as in 1.6.0"(body, headers) {
    return (await axios.post(ORDERS, body, { headers, adapter: "fetch", env: { fetch: client.fetchOnce } })).data;
  },
};

const CHANGING_HEADERS = [
  "X-CSRF-Token",
  "X-XSRF-TOKEN",
  "X-CSRFToken",
  "_csrf",
  "RequestVerificationToken",
  "X-Timestamp",
  "X-Shop-Timestamp",
  "X-Request-Time",
  "X-Nonce",
];

const MEANINGFUL_HEADERS = [
  "Authorization",
  "X-Auth-Token",
  "X-CSRF-Tenant",
  "X-Timestamp-Account",
  "X-Delivery-Date",
  "X-Date",
  "X-Payment-Nonce",
];

const DUE_DATES = [
  ["09:00", "17:00", 2],
  ["09:00", "09:00", 1],
  ["20270201", "20270202", 2],
  ["202702010900", "202702011000", 2],
  ["20270201090000", "20270201091500", 2],
  ["30", "900", 2],
  ["now", "2027-02-01", 2],
  [null, "2027-02-01", 2],
  ["2027-02-01", null, 2],
];

const TIME_FORMATS = {
  milliseconds: (time) => String(time),
  "the page's milliseconds": (time) => String(time - Date.UTC(2026, 11, 31)),
  seconds: (time) => String(time / SECOND),
  "ISO 8601": (time) => new Date(time).toISOString(),
  "HTTP's format": (time) => new Date(time).toUTCString(),
};

for (const header of ["X-Nonce", "X-Scan-Timestamp"]) {
  test(`quick calls that only ${header} tells apart count once, unless that value is their action`, async () => {
    const scanThrice = async (body, optionsFor) => {
      for (let scans = 0; scans < 3; scans++) {
        const value = String(Date.now());
        await client.fetchOnce(ORDERS, { method: "POST", body, headers: { [header]: value } }, optionsFor(value));
        mock.timers.tick(150);
      }
    };
    mock.timers.setTime(Date.UTC(2027, 0, 1));
    await scanThrice("a", () => ({}));
    assert.equal(fetch.mock.callCount(), 1);
    await scanThrice("b", (action) => ({ action }));
    assertOutcome("abbb", 0);
  });
}

for (const [library, send] of Object.entries(LIBRARIES)) {
  const sendFor = (tenant) => send("a", { "X-Tenant": tenant });
  const sendTraced = () => send("a", { "X-Trace": randomUUID() });

  test(`${library}: each tenant gets its own response`, async () => {
    const responses = [await sendFor("X"), ...(await Promise.all([sendFor("Y"), sendFor("Z")]))];
    assert.deepEqual(responses, ["Xa", "Ya", "Za"]);
    assertOutcome("XaYaZa", 0);
    assert.deepEqual(Object.keys(sessionStorage), []);
  });

  test(`${library}: a double click with custom trace headers counts once, and a later click counts again`, async () => {
    await Promise.all([sendTraced(), sendTraced()]);
    await sendTraced();
    assertOutcome("a", 0);
    mock.timers.tick(SECOND);
    await sendTraced();
    assertOutcome("aa", 0);
  });

  // A second request would run again if the first one has logged its guest in.
  test(`${library}: a double click with common trace headers sends one request`, async () => {
    await Promise.all(["1", "2"].map((id) => send("a", { traceparent: id, "X-Request-ID": id, correlationId: id })));
    assert.equal(fetch.mock.callCount(), 1);
  });

  for (const header of CHANGING_HEADERS) {
    test(`${library}: a guest's double click with another ${header} orders once`, async () => {
      mock.timers.setTime(Date.UTC(2027, 0, 1));
      // The first request logs the guest in, and the new user has no keys yet.
      fetch.mock.mockImplementationOnce((...request) => serve(...request).finally(() => records.clear()));
      await Promise.all([send("a"), send("a", { [header]: String(Date.now()) })]);
      assert.equal(await send("a", { [header]: String(Date.now() + 1) }), "a");
      assertOutcome("a", 0);
    });
  }

  test(`${library}: tenants stay apart although their tokens and timestamps are not compared`, async () => {
    await Promise.all([..."XYZ"].map((id) => send("a", { "X-Tenant": id, "X-CSRF-Token": id, "X-Timestamp": id })));
    assertOutcome("XaYaZa", 0);
  });

  for (const [format, write] of Object.entries(TIME_FORMATS)) {
    const sendAt = (millis) => send("a", { "X-Timestamp": write(Date.UTC(2027, 0, 1) + millis) });

    test(`${library}: a timestamp in ${format} that follows the clock makes no new request`, async () => {
      const first = sendAt(0);
      mock.timers.tick(10 * SECOND);
      await Promise.all([first, sendAt(11 * SECOND)]);
      assert.equal(fetch.mock.callCount(), 1);
    });

    test(`${library}: a timestamp in ${format} that names another time reaches the server`, async () => {
      await Promise.all([sendAt(0), sendAt(10 * SECOND), sendAt(-HOUR)]);
      assert.equal(fetch.mock.callCount(), 3);
    });
  }

  for (const [first, second, requests] of DUE_DATES) {
    test(`${library}: the due dates ${first} and ${second} make ${requests} requests`, async () => {
      const sendDue = (due) => send("a", { "X-CSRF-Token": randomUUID(), ...(due && { "X-Due-Timestamp": due }) });
      await Promise.all([sendDue(first), sendDue(second)]);
      assert.equal(fetch.mock.callCount(), requests);
    });
  }

  for (const header of MEANINGFUL_HEADERS) {
    test(`${library}: a request with another ${header} reaches the server`, async () => {
      await Promise.all(["1", "2"].map((value) => send("a", { [header]: value })));
      assert.equal(fetch.mock.callCount(), 2);
    });
  }

  test(`${library}: the rejection of a stale CSRF token does not answer a request with a fresh one`, async () => {
    faults = { a: 403 };
    await Promise.all([assert.rejects(send("a", { "X-CSRF-Token": "1" })), send("a", { "X-CSRF-Token": "2" })]);
    assertOutcome("a", 0);
  });

  test(`${library}: a double click with a multipart body sends one request`, async () => {
    const form = new FormData();
    form.append("article", "a");
    await Promise.all([send(form), send(form)]);
    assert.equal(fetch.mock.callCount(), 1);
  });

  test(`${library}: another tenant's failure does not swallow a later order`, async () => {
    await sendFor("X");
    faults = { a: 403 };
    await assert.rejects(sendFor("Y"));
    userAgrees = true;
    await sendFor("X");
    assertOutcome("XaXa", 1);
  });

  test(`${library}: a rejection does not answer a request with other headers`, async () => {
    faults = { a: 401 };
    await Promise.all([assert.rejects(sendFor("X")), sendFor("Y")]);
    assertOutcome("Ya", 0);
  });

  for (const overlaps of [false, true]) {
    test(`${library}: an offline queue delivers each ${overlaps ? "overlapping" : "later"} order once`, async () => {
      const deliver = queueRequests();
      userAgrees = true;
      const failures = [];
      for (const item of "aabc") {
        failures.push(assert.rejects(send(item)));
        if (!overlaps) await Promise.all(failures).then(loadPage);
      }
      await Promise.all(failures);
      await deliver();
      assertOutcome("abc", 2);
    });
  }
}

/** Acts as a service worker without a network. Returns a function that sends the queued requests. */
function queueRequests() {
  const queue = [];
  setServiceWorker({});
  globalThis.fetch = async (request) => {
    queue.push(request);
    throw new TypeError("The browser is offline.");
  };
  return async () => {
    for (const request of queue) await serve(request);
  };
}

for (const [kind, before, after] of [
  ["has taken over the page", null, {}],
  ["is bypassed by a hard reload", {}, null],
]) {
  test(`if a service worker ${kind}, only another order needs a question`, async () => {
    setServiceWorker(before);
    faults = { a: 503 };
    await post("a");
    setServiceWorker(after);
    await assert.rejects(post("b"), client.AlreadySubmitted);
    await order("a");
    assertOutcome("a", 1);
  });
}

test("below a service worker, a retry with a key of 1.6.0, a correction and a new order need no question", async () => {
  setServiceWorker({});
  records.set("old", "a");
  sessionStorage[`fetchOnce POST ${ORDERS}`] = JSON.stringify({ key: "old", user: null, retryUntil: 2 * HOUR });
  faults = { b: 400 };
  for (const item of "abBc") await post(item);
  assertOutcome("Bc", 0);
});

test("axios: an interceptor can resend an error's config, and each click's response is transformed once", async () => {
  const api = createApi();
  api.interceptors.response.use(null, (error) => api.request(error.config));
  const config = { adapter: client.adapterOnce(axios, api), transformResponse: (body) => `${body}!` };
  faults = { a: "lost" };
  const responses = await Promise.all([api.post(ORDERS, "a", config), api.post(ORDERS, "a", config)]);
  assert.equal(responses.map((response) => response.data).join(), "a!,a!");
  assertOutcome("a", 0);
});

test("axios: an accepted 503 retains the key, and a rejection has its response", async () => {
  const api = createApi();
  const adapter = client.adapterOnce(axios, api);
  faults = { a: 503, b: 403 };
  assert.equal((await api.post(ORDERS, "a", { adapter, validateStatus: null })).status, 503);
  assert.equal(Object.keys(sessionStorage).length, 1);
  await assert.rejects(api.post(ORDERS, "b", { adapter }), (error) => error.response.status === 403);
});

test("axios: as an instance's default, the adapter leaves a GET alone, and yields to a request's own", async () => {
  const api = createApi();
  api.defaults.adapter = client.adapterOnce(axios, api);
  await api.get(ORDERS);
  await api.post(ORDERS, "a", { adapter: client.adapterOnce(axios, api, { newKey: () => "own" }) });
  const keys = fetch.mock.calls.map((call) => call.arguments[0].headers.get("Idempotency-Key"));
  assert.deepEqual(keys, [null, "own"]);
  assert.throws(() => client.adapterOnce(api), /adapterOnce\(axios, api\)/);
});

test("scope: equal rows with actions are all paid, although the handler removes the paid ones", async () => {
  const rows = new Set([1, 2]);
  const payRows = async (scope) => {
    for (const row of rows) {
      await order("a", { scope, action: row });
      rows.delete(row);
      faults = { a: 503 };
    }
  };
  await assert.rejects(client.withKeyScope("checkout", payRows));
  await client.withKeyScope("checkout", payRows);
  assertOutcome("aa", 0);
});

test("scope: after an overlapping click has failed before its first request, the next click asks", async () => {
  await checkout("ab", (items) => checkout(items).then(() => Promise.reject(new Error("The prices are missing."))));
  await loadPage();
  await checkout("ab");
  assertOutcome("ab", 1);
});

test("scope: another checkout that fails just after a success does not retain the earlier keys", async () => {
  faults = { c: 503 };
  for (const items of ["ab", "c"]) await checkout(items, HANDLERS["with actions"]);
  await loadPage();
  await checkout("abc", HANDLERS["with actions"]);
  assertOutcome("aabbc", 0);
});

test("the replacement for unit tests passes each call to the stub of fetch", async () => {
  globalThis.fetch = mock.fn(async () => "stubbed");
  const init = { method: "POST" };
  const click = () => testing.withKeyScope("checkout", (scope) => testing.fetchOnce("api/orders", init, { scope }));
  assert.deepEqual([await click(), await click()], ["stubbed", "stubbed"]);
  assert.deepEqual(fetch.mock.calls[1].arguments, ["api/orders", init]);
});
