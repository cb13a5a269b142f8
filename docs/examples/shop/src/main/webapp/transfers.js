import { AlreadySubmitted, fetchOnce } from "./api/idempotent/fetch-once.js";

async function pay(to, amount) {
  const request = {
    method: "POST",
    headers: { "Content-Type": "application/json" },
    body: JSON.stringify({ to, amount }),
    signal: AbortSignal.timeout(60_000),
  };
  try {
    const response = await fetchOnce("api/transfers", request, { action: `pay ${to}` });
    if (!response.ok) return `Not confirmed (error ${response.status}).`;
    const outcome = response.headers.has("Idempotent-Replayed") ? "Paid by your earlier click." : "Paid.";
    return `${outcome} The account "${to}" has received ${amount}.`;
  } catch (error) {
    return error instanceof AlreadySubmitted ? error.message : "Not confirmed yet. It is safe to click again.";
  }
}

for (const row of document.querySelectorAll("li")) {
  const output = row.querySelector("output");
  const input = row.querySelector("input");
  row.querySelector("button").onclick = async () => {
    if (!input.reportValidity()) return;
    output.value = "Sending";
    output.value = await pay(row.id, input.valueAsNumber);
  };
}
