import { AlreadySubmitted, fetchOnce, fetchToken } from "./fetch-once.js";

const form = document.querySelector("form");
const output = form.querySelector("output");
const NOT_CONFIRMED = "Not confirmed yet. It is safe to click again.";
const WARNING = "This form was already submitted. Check your orders before you click again.";
let confirmedValues;

async function order(values, isWarned) {
  // The form keeps its values, so a later click would order them again.
  if (String(values) === confirmedValues) return "Already ordered. Reload the page to order the same again.";

  const response = await fetchOnce(form.action, { method: "POST", body: values }, {
    newKey: () => fetchToken(new URL("idempotent/token", form.action)),
    confirmNew: () => isWarned,
  });
  const text = await response.text();
  if (response.ok) {
    confirmedValues = String(values);
    return response.headers.has("Idempotent-Replayed") ? `${text} (by your earlier click)` : text;
  }
  if (response.headers.has("Retry-After") || response.status >= 500) return NOT_CONFIRMED;
  const problem = response.headers.get("Content-Type")?.includes("json") ? JSON.parse(text) : {};
  return `Error ${response.status}: ${problem.detail ?? text}`;
}

function explain(error) {
  if (error instanceof AlreadySubmitted) return WARNING;
  return error.status ? `Not ordered (error ${error.status}). Try again in a minute.` : NOT_CONFIRMED;
}

// The second half of a double click must not skip the warning.
form.querySelector("button").onclick = (event) => event.detail < 2;

form.onsubmit = async (event) => {
  event.preventDefault();
  const isWarned = output.value === WARNING;
  output.value = "Sending";
  output.value = await order(new URLSearchParams(new FormData(form)), isWarned).catch(explain);
};
