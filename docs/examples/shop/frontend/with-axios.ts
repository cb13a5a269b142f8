import axios, { type AxiosRequestConfig } from "axios";
import { adapterOnce, withKeyScope } from "idempotent-jakarta-client";
import type { Transfer, TransferList } from "./transfer";

const api = axios.create({ baseURL: "api", timeout: 60_000 });

// This stands for the application's own interceptors, which still run.
api.interceptors.request.use((request) => {
  request.headers.set("X-Channel", "web");
  return request;
});

export async function pay(transfer: Transfer): Promise<Transfer> {
  const response = await api.post("transfers", transfer, { adapter: adapterOnce(axios, api) });
  return response.data;
}

export async function payAll(list: TransferList) {
  await withKeyScope(`pay ${list.id}`, async (scope) => {
    for (const { id, transfer } of list.rows) {
      await api.post("transfers", transfer, { adapter: adapterOnce(axios, api, { scope, action: id }) });
    }
  });
}

/** The configuration can have any option of axios, such as `onUploadProgress`. */
export function upload(url: string, form: FormData, config: AxiosRequestConfig) {
  return api.post(url, form, { adapter: adapterOnce(axios, api), ...config });
}
