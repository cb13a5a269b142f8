const BOOKS = ["unguarded", "guarded"];
const LABELS = { unguarded: "without @Idempotent", guarded: "with @Idempotent" };
const REFRESH_MILLIS = 600;

const money = new Intl.NumberFormat([], { style: "currency", currency: "CNY" });

let busy = false;

const find = (selector) => document.querySelector(selector);

function write(node, text) {
  if (node.textContent !== String(text)) {
    node.textContent = text;
  }
}

function showPayments(container, rows) {
  while (container.childElementCount < rows.length) {
    container.append(document.createElement("span"));
  }
  rows.forEach((count, index) => {
    const square = container.children[index];
    square.className = count === 0 ? "" : count === 1 ? "once" : "more";
    write(square, count > 1 ? count : "");
  });
}

function surplus(rows, book) {
  const doubled = rows.filter((count) => count > 1).length;
  if (doubled > 0) {
    return doubled + " booked more than once, " + money.format(book.surplus) + " too much.";
  }
  return rows.some((count) => count > 0) ? "No payment is booked twice." : "Nothing is booked yet.";
}

function showBook(name, state) {
  const section = find("#" + name);
  const book = state[name];
  const all = book.rows.reduce((sum, count) => sum + count, 0);
  section.className = all === 0 ? "" : book.rows.some((count) => count > 1) ? "bad" : "good";
  write(section.querySelector("b"), all.toLocaleString());
  write(section.querySelector(".surplus"), surplus(book.rows, book));
  showPayments(section.querySelector(".payments"), book.rows);
  section.querySelector("progress").value = book.answered / state.deliveries;
  write(section.querySelector(".deliveries"), book.answered + " of " + state.deliveries + " deliveries");
}

function phase(state) {
  if (state.isInvited) {
    return "";
  }
  const at = BOOKS.filter((name) => state[name].answered > 0 && state[name].answered < state.deliveries);
  return at.length > 0 ? "The payment provider is calling the method " + LABELS[at[0]] + "." : "";
}

/** Shows the number of ledger rows of a scenario, and for a charge the client's last response. */
function showDeed(row, deed, state) {
  BOOKS.forEach((name, index) => {
    const count = deed?.[name] ?? 0;
    const cell = row.cells[index + 1];
    cell.className = count === 0 ? "" : count === 1 ? "good" : "bad";
    if (!cell.firstChild) {
      cell.append(document.createElement("b"), document.createElement("span"));
    }
    write(cell.firstChild, count === 0 ? "" : row.dataset.verb + (count === 1 ? " once" : " " + count + " times"));
  });
  const told = row.cells[2].lastChild;
  const answer = deed?.answer ?? "";
  if (told.dataset.answer !== answer) {
    told.dataset.answer = answer;
    told.replaceChildren(...(answer === "" ? [] : [" The client received " + answer + ". ", ...way(answer, state.console)]));
  }
}

function way(answer, console) {
  if (!/doubt/i.test(answer)) {
    return [];
  }
  const link = document.createElement("a");
  link.href = console;
  link.target = "_blank";
  link.rel = "noopener";
  link.textContent = "Settle it in the console";
  return [link];
}

function show(state) {
  if (!state.guarded) {
    return;
  }
  BOOKS.forEach((name) => showBook(name, state));
  write(find("#phase"), phase(state));
  find("#ledger").href = state.ledger;
  find("#ledger").hidden = false;
  find("#wait").hidden = state.isInvited;
  document.querySelectorAll("#try tbody tr").forEach((row) => showDeed(row, state.deeds[row.id], state));
  document.querySelectorAll("button").forEach((button) => {
    button.disabled = busy || !state.isIdle || !(state.isInvited || button.value === "redis");
  });
  write(find("button[value=redis]"), state.redisIsOn ? "Kill Redis" : "Restart Redis without its data");
}

async function refresh() {
  try {
    show(await (await fetch("state")).json());
  } catch {
    write(find("#phase"), "The demo has stopped.");
  }
  setTimeout(refresh, document.hidden ? 5 * REFRESH_MILLIS : REFRESH_MILLIS);
}

document.querySelectorAll("button").forEach((button) =>
  button.addEventListener("click", async () => {
    busy = true;
    document.querySelectorAll("button").forEach((other) => (other.disabled = true));
    try {
      await fetch(button.value, { method: "POST", headers: { "X-Requested-By": "demo" } });
    } finally {
      busy = false;
    }
  }),
);

refresh();
