import { fetchOnce, withKeyScope } from "idempotent-jakarta-client";
import type { Transfer, TransferList } from "./transfer";

function post(transfer: Transfer): RequestInit {
  return { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(transfer) };
}

export async function payAll(list: TransferList) {
  await withKeyScope(`pay ${list.id}`, async (scope) => {
    for (const { id, transfer } of list.rows) {
      const response = await fetchOnce("api/transfers", post(transfer), { scope, action: id });
      if (!response.ok) throw new Error("Not confirmed yet.");
    }
  });
}
