// SPDX-License-Identifier: Apache-2.0
// Copyright the Idempotent for Jakarta EE authors

// Ties the ids of IdempotentForm to the page's entry in the browser's history. The HTTP cache has one copy for each URL,
// so without this script, Back can restore a form with the id of another tab.
(() => {
  // The class FormId creates these two kinds of id.
  const ANY_ID = /^\w{8}-1de7-8f0[01]-/;
  const PLACEHOLDER = /^\w{8}-1de7-8f01-/;

  // Storing a state would turn the reload of a POST into a GET. Such a response is never shared between tabs.
  const isPosted = document.currentScript?.hasAttribute("data-posted");
  const isRevisit = ["back_forward", "reload"].includes(performance.getEntriesByType("navigation")[0]?.type);
  let ids = (isRevisit && history.state?.idempotentForm) || {};
  let isLoading = true;

  /** Names each field by its name and a number, because several forms can use one name. */
  function findFields() {
    const fields = [...document.querySelectorAll("input[type=hidden]")].filter((field) => ANY_ID.test(field.value));
    const counts = new Map();
    return fields.map((field) => {
      counts.set(field.name, (counts.get(field.name) ?? 0) + 1);
      return [`${field.name} ${counts.get(field.name)}`, field];
    });
  }

  /** A loading page gets the ids of its last visit back. A later response can renew an id, or ask to retain it. */
  function synchronize() {
    const current = isLoading ? ids : {};
    for (const [name, field] of findFields()) {
      const previous = isLoading || PLACEHOLDER.test(field.value) ? ids[name] : undefined;
      if (previous && previous !== field.value) field.value = previous;
      current[name] = field.value;
    }
    ids = current;
    store();
  }

  /** The page's own state stays. A state that is no plain object has no room for the ids. */
  function store() {
    const state = history.state ?? {};
    const hasRoom = Object.getPrototypeOf(state) === Object.prototype;
    if (!isPosted && hasRoom && JSON.stringify(state.idempotentForm) !== JSON.stringify(ids)) {
      history.replaceState({ ...state, idempotentForm: ids }, "");
    }
  }

  synchronize();
  isLoading = document.readyState === "loading";
  document.addEventListener("DOMContentLoaded", () => {
    synchronize();
    isLoading = false;
  });
  new MutationObserver(synchronize).observe(document, { subtree: true, childList: true, attributeFilter: ["value"] });
  // Another script, or a link to a fragment, may have replaced the state before the user submits the form.
  for (const type of ["click", "submit"]) addEventListener(type, store, { capture: true });
})();
