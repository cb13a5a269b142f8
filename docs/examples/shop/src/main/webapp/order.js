import { fetchOnce, fetchToken } from "./api/idempotent/fetch-once.js";

const form = document.querySelector("form");
const output = form.querySelector("output");
const readForm = () => new URLSearchParams(new FormData(form));

async function order() {
  const request = { method: "POST", body: readForm() };
  const response = await fetchOnce(form.action, request, {
    newKey: () => fetchToken("api/idempotent/token?operation=place-order"),
  });
  // Otherwise a later click would order the same again. Whatever was typed meanwhile stays.
  if (response.ok && `${readForm()}` === `${request.body}`) form.reset();
  const isForCustomer = response.headers.get("Content-Type")?.startsWith("text/plain");
  return isForCustomer ? response.text() : `Not confirmed (error ${response.status}). Press the button again.`;
}

function describe(error) {
  const isOffline = error instanceof TypeError;
  return `Not confirmed. ${isOffline ? "Check your connection, and press the button again." : error.message}`;
}

form.onsubmit = async (event) => {
  event.preventDefault();
  output.value = "Sending";
  output.value = await order().catch(describe);
};
