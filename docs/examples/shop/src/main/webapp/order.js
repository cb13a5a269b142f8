import { fetchOnce, fetchToken } from "./api/idempotent/fetch-once.js";

const form = document.querySelector("form");
const output = form.querySelector("output");

async function order() {
  const request = { method: "POST", body: new URLSearchParams(new FormData(form)) };
  const response = await fetchOnce(form.action, request, {
    newKey: () => fetchToken("api/idempotent/token?operation=place-order"),
  });
  const text = await response.text();
  if (response.ok) form.reset(); // Otherwise a later click would order the same again.
  return response.ok ? text : `Not confirmed. Error ${response.status}: ${text}`;
}

form.onsubmit = async (event) => {
  event.preventDefault();
  output.value = "Sending";
  output.value = await order().catch((error) => `Not confirmed. ${error.message}`);
};
