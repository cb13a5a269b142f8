// Faces leaves a page unchanged if an Ajax request fails, so this script tells the customer what to do.
const status = document.getElementById("status");

function showRequest(event) {
  if (event.status === "begin") status.value = "Sending";
  if (event.status === "success" && status.value === "Sending") status.value = "";
}

function showFailure(error) {
  // This is the confirmation of an earlier order.
  document.getElementById("confirmation")?.replaceChildren();
  status.value = error.errorName?.includes("ViewExpiredException")
    ? "Not confirmed, because this page has expired. Reload it, and order the same again. That cannot order twice."
    : "Not confirmed. Check your connection, and press the button again. That cannot order twice.";
}

/** The second half of a double click can find the form empty. It then sends nothing, so that no error appears. */
function ignoreLateClick(event) {
  if (event.target.type !== "submit" || !document.getElementById("confirmation")?.textContent) return;
  if ([...event.target.form.querySelectorAll("[required]")].every((input) => input.value === "")) {
    event.preventDefault();
    event.stopPropagation();
  }
}

faces.ajax.addOnEvent(showRequest);
faces.ajax.addOnError(showFailure);
addEventListener("click", ignoreLateClick, { capture: true });
