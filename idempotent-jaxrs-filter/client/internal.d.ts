// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

// The types with which fetch-once.js is checked. They are not published.

/** A request, and the means to send it with fetch, axios or Angular. `R` is the type of the response. */
export interface Transport<R> {
  request: Request;
  /** Is equal for equal requests, and null if the browser cannot read the body. */
  content: Promise<string | null>;
  headers: {
    /** Is equal if the headers without traces, the credentials and the type of the response are equal. */
    all: string;
    /** Also leaves out CSRF tokens, timestamps and nonces. */
    stable: string;
    /** Has the text of each timestamp by the name of its header. */
    times: Map<string, string>;
    calledAt: number;
  };
  send(header: string, key: string): Promise<Reply<R>>;
}

/** A request with its options. */
export interface Call<R> extends Transport<R> {
  user: StoredKey["user"];
  keyHeader: string;
  newKey(): string | PromiseLike<string>;
  ask(question: Question): Promise<boolean>;
}

/** Selects the option `confirmNew` or `confirmRepeat`. */
export type Question = "new" | "repeat";

export interface Reply<R> {
  /** The key that the request had. */
  key: string;
  response: R & ResponseHead;
  /** The code of the server's problem document, or an empty string. */
  code: string;
}

/** A call that is running, or has just succeeded. */
export interface Turn<R> {
  call: Call<R>;
  reply: Promise<Reply<R>>;
  hasEnded: boolean;
}

/** The place where the key of one action, or of one request of a scope, is stored. */
export interface KeySlot {
  name: string;
  /** Whether another slot may have the key of this request as it was before an edit. */
  mayBeEdit?: boolean;
  read(): StoredKey | null;
  write(key: StoredKey | null): void;
  /** Reports that the request has succeeded. */
  confirm(): void;
}

export interface StoredKey {
  key: string;
  user: string | number | null;
  /** Until this time, an equal request counts as a retry without a question. The keys of 1.5.0 have no time. */
  retryUntil?: number;
  /** Identifies the content that was sent. It is null for several or unreadable ones, and missing up to 1.6.0. */
  checksum?: string | null;
  /** Whether a request with this key has passed a service worker. */
  mayBeQueued?: boolean;
  /** Whether the page has seen the request succeed. Only a scope retains such a key. */
  isConfirmed?: boolean;
  /** Whether the scope has ended without this request. Other requests then no longer count as its edits. */
  isLeftOver?: boolean;
}

interface ResponseHead {
  ok: boolean;
  status: number;
  headers: { has(name: string): boolean };
}

/** Angular's `HttpResponse` or `HttpErrorResponse`. */
export interface AngularResponse extends ResponseHead {
  url: string | null;
  error?: string | Blob | ArrayBuffer | { code?: string } | null;
}

/** The parts of axios's default export that the client uses. */
export interface Axios {
  Axios: new (defaults: object) => { getUri(config: AxiosConfig): string };
  AxiosError: new (message: string, code: unknown, config: AxiosConfig, request: unknown, response: unknown) => Error;
  AxiosHeaders: { from(headers: unknown): ResponseHead["headers"] };
  getAdapter(adapters: unknown, config: AxiosConfig): AxiosAdapter;
  isAxiosError(error: unknown): error is Error & { code?: string; request?: unknown; response?: AxiosResponse };
  isCancel(error: unknown): boolean;
}

export type AxiosAdapter = (config: AxiosConfig) => Promise<AxiosResponse>;

export interface AxiosConfig {
  method: string;
  headers: Iterable<[string, unknown]> & { concat(added: Record<string, string>): AxiosConfig["headers"] };
  data?: BodyInit;
  auth?: unknown;
  withCredentials?: boolean;
  responseType?: string;
  signal?: AbortSignal;
  cancelToken?: { toAbortSignal?(): AbortSignal };
  fetchOptions?: object;
}

interface AxiosResponse {
  status: number;
  headers: unknown;
  data: unknown;
  config: AxiosConfig;
  request?: Partial<XMLHttpRequest>;
}

export interface AxiosOutcome {
  original: AxiosResponse;
  /** The adapter's error, if `validateStatus` has rejected the response. */
  failure: Error | undefined;
}
