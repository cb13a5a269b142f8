// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

// The types with which fetch-once.js is checked. They are not published.

/** A request, and the means to send it with fetch or Angular. `R` is the type of the response. */
export interface Transport<R> {
  request: Request;
  /** Is equal for equal requests, and null if the browser cannot read the body. */
  content: Promise<string | null>;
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
