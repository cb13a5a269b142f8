// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

export interface FetchOnceOptions {
  /** Names the form, or the button of one row. The default is the method and the URL without its query. */
  action?: string | number | undefined;
  /** Identifies who is logged in, because the server has separate keys for each user. */
  user?: string | number | null | undefined;
  /** Returns a key, for example from {@link fetchToken}. The default is a random key. */
  newKey?: (() => string | PromiseLike<string>) | undefined;
  /**
   * Asks the user whether to risk a second request. The default is the browser's `confirm`. If the user declines, the
   * call throws {@link AlreadySubmitted}.
   */
  confirmNew?: (() => boolean | PromiseLike<boolean>) | undefined;
  /**
   * Asks the user whether to repeat an equal request that has succeeded, if this call may be a new order instead of a
   * retry. The default is the browser's `confirm`. If the user declines, or a worker lacks this option, the call
   * returns the replay.
   */
  confirmRepeat?: (() => boolean | PromiseLike<boolean>) | undefined;
  /** The header in which the server expects the key. The default is `Idempotency-Key`. */
  keyHeader?: string | undefined;
  /** The scope that {@link withKeyScope} has passed to its handler. */
  scope?: KeyScope | undefined;
}

/**
 * Works like `fetch`, but sends an idempotency key, and reuses that key until the outcome is known.
 *
 * @throws {AlreadySubmitted} if only a new key could run the request, and the user declines that
 */
export function fetchOnce(
  resource: RequestInfo | URL,
  init?: RequestInit,
  options?: FetchOnceOptions,
): Promise<Response>;

/** Fetches a one-time token. If the server issues none, the error has the response's `status`. */
export function fetchToken(url: RequestInfo | URL, init?: RequestInit): Promise<string>;

/**
 * Runs the handler of a click that sends several requests, and returns its result. Requests with the option `scope`
 * retain their keys until the handler has returned and all of them have succeeded. So after a failure, the next click
 * gets replays of the requests that have already run. A request without a response retains its key even if that click
 * omits it.
 *
 * @param name names the button and its subject, such as a basket's id, and must be the same for each retry
 */
export function withKeyScope<T>(name: string, handler: (scope: KeyScope) => T | PromiseLike<T>): Promise<T>;

/**
 * Does for Angular's `HttpClient` what {@link fetchOnce} does for `fetch`. Let your last interceptor return
 * `new Observable(interceptOnce(request, next))`.
 */
export function interceptOnce<R extends AngularRequest<R>, E>(
  request: R,
  next: (request: R) => Subscribable<E>,
  options?: FetchOnceOptions,
): (subscriber: Observer<E>) => () => void;

/**
 * Does for axios 1.5 or newer what {@link fetchOnce} does for `fetch`. Pass the result as a request's `adapter`. The
 * instance's own adapter still sends the request. GET, HEAD and OPTIONS get no key.
 *
 * @param axios the default export of axios
 * @param instance the result of `axios.create`, or `axios` itself
 * @since 1.7.0
 */
export function adapterOnce<A>(
  axios: { getAdapter(adapters: never): A },
  instance: { defaults: { adapter?: unknown } },
  options?: FetchOnceOptions,
): A;

/** The user has chosen not to send a new request. */
export class AlreadySubmitted extends Error {}

declare const opaque: unique symbol;

/** Ties requests to one call of {@link withKeyScope}. */
export interface KeyScope {
  readonly [opaque]: true;
}

/** The parts of Angular's `HttpRequest` that the client uses. */
interface AngularRequest<R> {
  readonly method: string;
  readonly urlWithParams: string;
  readonly headers?: { keys(): string[]; getAll(name: string): string[] | null };
  readonly withCredentials?: boolean;
  readonly responseType?: string;
  serializeBody(): BodyInit | null;
  clone(update: { setHeaders: Record<string, string> }): R;
}

interface Subscribable<E> {
  subscribe(observer: Observer<E>): { unsubscribe(): void };
}

interface Observer<E> {
  next(event: E): void;
  error(failure: unknown): void;
  complete(): void;
}
