// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

const DOUBLE_CLICK_MILLIS = 500;
const QUESTION = "Your earlier request may have succeeded. Send this as a new request anyway?";
// After these problems, a retry with the same key can still learn the outcome.
const UNFINISHED = ["in-progress", "in-doubt", "lease-lost"];
// After these problems, only a new key can run the request, although an earlier try may have succeeded.
const SPENT = ["key-reused", "already-done", "answer-gone", "failed", "token-expired", "token-invalid"];

const unconfirmedKeys = openStorage();
const latestCalls = new Map();

/** The user has chosen not to send a new request. */
export class AlreadySubmitted extends Error {
  name = "AlreadySubmitted";
  message = "Your earlier request may have succeeded. Check that before you send another.";
}

/**
 * Works like fetch, but sends an Idempotency-Key, and reuses that key until the outcome is known.
 *
 * options.action      names the form, or the button of one row. The default is the method and the URL's path.
 * options.user        identifies who is logged in, because the server has separate keys for each user.
 * options.newKey      returns a key or its promise, for example from fetchToken. The default is a random key.
 * options.confirmNew  asks the user whether to risk a second request. It returns a boolean or its promise.
 */
export async function fetchOnce(resource, init, options = {}) {
  // A redirect to a login page would end in 200, and so look like a success.
  const request = new Request(resource, { ...init, redirect: "error" });
  if (request.mode === "no-cors") throw new TypeError('The mode "no-cors" drops the key. Use "cors".');
  const {
    action = `${request.method} ${request.url.split(/[?#]/)[0]}`,
    user = null,
    newKey = randomKey,
    confirmNew = () => confirm(QUESTION),
  } = options;
  const call = { request, slot: `fetchOnce ${action}`, user, newKey, confirmNew, content: contentOf(request) };
  call.response = sendAfter(latestCalls.get(action), call);
  latestCalls.set(action, call);

  let response;
  try {
    response = await call.response;
    return response.clone();
  } finally {
    call.hasEnded = true;
    const forget = () => latestCalls.get(action) === call && latestCalls.delete(action);
    // A success can arrive between the two halves of a double click. A failure may be retried at once.
    if (response?.ok) setTimeout(forget, DOUBLE_CLICK_MILLIS);
    else forget();
  }
}

/** Fetches a one-time token. If the server issues none, the error has the response's status. */
export async function fetchToken(url, init) {
  const request = new Request(url, { ...init, method: "POST", redirect: "error" });
  request.headers.set("X-Requested-With", "fetch");
  const response = await fetch(request);
  if (!response.ok) throw Object.assign(new Error("The server issued no token."), { status: response.status });
  return (await response.json()).token;
}

/** The calls of one action take turns, and equal calls share one response. */
async function sendAfter(previous, call) {
  if (!previous) return send(call);
  const overlaps = !previous.hasEnded;
  let response;
  try {
    response = await previous.response;
  } catch (failure) {
    if (previous.request.signal.aborted && !(failure instanceof AlreadySubmitted)) return send(call);
    throw failure;
  }
  if (previous.user === call.user && (await previous.content) === (await call.content)) return response;
  // The user changed the request before its confirmation came, and may have meant a correction.
  return overlaps && response.ok ? askAndSendAsNew(call) : send(call);
}

async function send(call) {
  const earlier = JSON.parse(unconfirmedKeys[call.slot] ?? "null");
  if (earlier && earlier.user !== call.user) return askAndSendAsNew(call);
  const key = earlier?.key ?? (await call.newKey());
  if (!key) throw new TypeError("newKey must return a key.");
  unconfirmedKeys[call.slot] = JSON.stringify({ key, user: call.user });

  const request = call.request.clone();
  request.headers.set("Idempotency-Key", key);
  const response = await fetch(request, { signal: call.request.signal });
  // This also reads the body of a success, so that the key stays if the connection breaks halfway.
  const code = problemCode(await response.clone().text());
  const isReplay = response.headers.has("Idempotent-Replayed");
  const isServerError = response.status >= 500;
  const isSpent = !response.ok && (isReplay ? isServerError : SPENT.includes(code));
  if (isSpent) return earlier ? askAndSendAsNew(call) : response;

  const isUnfinished =
    isServerError || response.status === 408 || response.headers.has("Retry-After") || UNFINISHED.includes(code);
  // The rejection of a retry, such as 401, says nothing about the earlier try.
  const isRejected = !earlier && !isUnfinished;
  if (response.ok || isReplay || isRejected) delete unconfirmedKeys[call.slot];
  return response;
}

async function askAndSendAsNew(call) {
  if (!(await call.confirmNew())) throw new AlreadySubmitted();
  delete unconfirmedKeys[call.slot];
  return send(call);
}

/** Returns a string that is equal for equal requests. It omits the random boundary between the parts of FormData. */
async function contentOf(request) {
  const boundary = request.headers.get("Content-Type")?.split("boundary=")[1] ?? "";
  const body = new TextDecoder("latin1").decode(await request.clone().arrayBuffer());
  return `${request.method} ${request.url} ${boundary ? body.replaceAll(boundary, "") : body}`;
}

function problemCode(body) {
  try {
    return JSON.parse(body).code;
  } catch {
    return undefined;
  }
}

/** Unlike crypto.randomUUID, this also works on a page without HTTPS. */
function randomKey() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}

function openStorage() {
  try {
    sessionStorage.getItem("fetchOnce");
    return sessionStorage;
  } catch {
    console.warn("fetchOnce has no sessionStorage, so a retry after a reload counts as a new request.");
    return {};
  }
}
