const form = document.querySelector("form");
const NOT_CONFIRMED = "Not confirmed yet. It is safe to click again.";
const SPENT_TOKEN = ["key-reused", "answer-gone", "token-expired", "token-invalid"];
let sending = false;
let confirmedValues;

async function order(values) {
  // With a new token for the same values, a double click would order twice.
  if (String(values) === confirmedValues) return "Already ordered. Reload the page to order the same again.";

  // The first click fetches the token. It survives a reload, until the order is confirmed.
  if (!sessionStorage[form.action]) {
    const url = new URL("idempotent/token", form.action);
    const issued = await fetch(url, { method: "POST", headers: { "X-Requested-With": "fetch" } });
    if (!issued.ok) return `Not ordered (error ${issued.status}). Try again in a minute.`;
    sessionStorage[form.action] = (await issued.json()).token;
  }
  const headers = { "Idempotency-Key": sessionStorage[form.action] };
  const response = await fetch(form.action, { method: "POST", headers, body: values, redirect: "error" });
  const text = await response.text();

  if (response.ok) {
    delete sessionStorage[form.action];
    confirmedValues = String(values);
    return response.headers.has("Idempotent-Replayed") ? `${text} (by your earlier click)` : text;
  }
  if (response.headers.has("Retry-After") || response.status >= 500) return NOT_CONFIRMED;
  const problem = response.headers.get("Content-Type")?.includes("json") ? JSON.parse(text) : {};
  if (SPENT_TOKEN.includes(problem.code)) {
    delete sessionStorage[form.action];
    return "This form was already submitted. Check your orders before you click again.";
  }
  return `Error ${response.status}: ${problem.detail ?? text}`;
}

// The second half of a double click must not skip that warning.
form.querySelector("button").onclick = (event) => event.detail < 2;

form.onsubmit = async (event) => {
  event.preventDefault();
  if (sending) return;
  sending = true;
  const output = form.querySelector("output");
  output.value = "Sending";
  output.value = await order(new URLSearchParams(new FormData(form))).catch(() => NOT_CONFIRMED);
  sending = false;
};
