// An application that the Angular CLI builds does not need the compiler at run time.
import "@angular/compiler";
import {
  HttpClient,
  HttpContext,
  HttpContextToken,
  type HttpInterceptorFn,
  provideHttpClient,
  withInterceptors,
} from "@angular/common/http";
import { createApplication } from "@angular/platform-browser";
import { type FetchOnceOptions, interceptOnce, withKeyScope } from "idempotent-jakarta-client";
import { firstValueFrom, Observable } from "rxjs";
import type { Transfer, TransferList } from "./transfer";

// A request gets a key if its context has this token, whose value is the request's options.
const ONCE = new HttpContextToken<FetchOnceOptions | null>(() => null);
// An interceptor class passes `(keyed) => next.handle(keyed)` in place of `next`.
const once: HttpInterceptorFn = (request, next) => {
  const options = request.context.get(ONCE);
  return options ? new Observable(interceptOnce(request, next, options)) : next(request);
};

// This stands for the application's own interceptors, which still run.
const channel: HttpInterceptorFn = (request, next) => next(request.clone({ setHeaders: { "X-Channel": "web" } }));

const application = createApplication({ providers: [provideHttpClient(withInterceptors([channel, once]))] });

export async function httpClient() {
  return (await application).injector.get(HttpClient);
}

export function contextWith(options: FetchOnceOptions) {
  return new HttpContext().set(ONCE, options);
}

export async function pay(transfer: Transfer): Promise<Transfer> {
  const http = await httpClient();
  return firstValueFrom(http.post<Transfer>("api/transfers", transfer, { context: new HttpContext().set(ONCE, {}) }));
}

export async function payAll(list: TransferList) {
  const http = await httpClient();
  await withKeyScope(`pay ${list.id}`, async (scope) => {
    for (const { id, transfer } of list.rows) {
      await firstValueFrom(http.post("api/transfers", transfer, { context: contextWith({ scope, action: id }) }));
    }
  });
}
