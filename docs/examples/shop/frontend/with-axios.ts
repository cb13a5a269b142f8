import axios from "axios";
import { fetchOnce, withKeyScope } from "idempotent-jakarta-client";
import type { Transfer } from "./transfer";

const api = axios.create({ baseURL: "api", timeout: 60_000 });

// This stands for the application's own interceptors, which still run.
api.interceptors.request.use((request) => {
  request.headers.set("X-Channel", "web");
  return request;
});

export async function pay(transfer: Transfer): Promise<Transfer> {
  const once = { adapter: "fetch", env: { fetch: fetchOnce }, timeout: 60_000 };
  const response = await api.post("transfers", transfer, once);
  return response.data;
}

export async function payAll(transfers: Transfer[]) {
  await withKeyScope("pay all", async (scope) => {
    for (const transfer of transfers) {
      await api.post("transfers", transfer, {
        adapter: "fetch",
        env: { fetch: (request, init) => fetchOnce(request, init, { scope }) },
      });
    }
  });
}
