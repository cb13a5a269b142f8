import { fetchOnce, withKeyScope } from "idempotent-jakarta-client";
import type { Transfer } from "./transfer";

function post(transfer: Transfer): RequestInit {
  return { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(transfer) };
}

export async function payAll(transfers: Transfer[]) {
  await withKeyScope("pay all", async (scope) => {
    for (const transfer of transfers) {
      const response = await fetchOnce("api/transfers", post(transfer), { scope });
      if (!response.ok) throw new Error("Not confirmed yet.");
    }
  });
}
