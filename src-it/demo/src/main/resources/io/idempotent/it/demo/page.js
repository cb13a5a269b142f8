const BOOKS = ["unguarded", "guarded"];
const LABELS = { unguarded: "without @Idempotent", guarded: "with @Idempotent" };
const REFRESH_MILLIS = 600;

const money = new Intl.NumberFormat([], { style: "currency", currency: "CNY" });

const OUTAGES = {
  crash: {
    DOWN: "The server is down, and is being started again.",
    BACK: "The server is back.",
  },
  redis: {
    DOWN: "Redis is down. Calls use only the database.",
    BACK: "Redis is back, without its data.",
  },
};
const FATES = {
  IN_DOUBT: "The library cannot know whether the bank has charged the card, so the call does not run again.",
  STANDS:
    "The payment stands: you confirmed it, so it is not charged again. You entered no receipt, so the client is told " +
    "that the call is done, and that there is no receipt to replay.",
  REPLAYED: "The payment stands: you confirmed it, and the client got the receipt that you entered.",
  RELEASED:
    "Your release caused the second charge: the bank had already charged the card, but you chose “It did not happen”, " +
    "so the client's retry ran the method again.",
  RUN_AGAIN:
    "Your release caused another charge: the call was done, but you chose “Run again”, which undoes nothing. The " +
    "client sent its request once more, and the method ran again.",
};

let shown = null; // the last state, or null while the demo does not respond
let pressed = ""; // the action that this tab has sent, until it ends
let failure = null; // the button whose last press was not done, and the cause unless that was an obstacle

const find = (selector) => document.querySelector(selector);

function write(node, text) {
  if (node.textContent !== String(text)) {
    node.textContent = text;
  }
}

/** Shows an outcome in the paragraph beside its action. The kind is "good", "bad", or empty for neutral news. */
function report(place, text, kind = "") {
  write(place, text);
  place.dataset.kind = kind;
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
  const total = (all + book.otherRows).toLocaleString();
  write(section.querySelector(".other-rows"), book.otherRows > 0 ? "With the other scenarios, the ledger has " + total + " rows." : "");
}

function phase(state) {
  if (state.isInvited) {
    return "";
  }
  const at = BOOKS.filter((name) => state[name].answered > 0 && state[name].answered < state.deliveries);
  return at.length > 0 ? "The payment provider is calling the method " + LABELS[at[0]] + "." : "";
}

const howOften = (count) => (count === 1 ? " once" : " " + count + " times");

/** Shows the number of ledger rows of a scenario's last run, and what has become of each of its charges. */
function showDeeds(row, deeds, state) {
  const [deed, ...earlier] = deeds;
  BOOKS.forEach((name, index) => {
    const count = deed?.[name] ?? 0;
    const cell = row.cells[index + 1];
    cell.className = count === 0 ? "" : count === 1 ? "good" : "bad";
    if (!cell.firstChild) {
      cell.append(document.createElement("b"), document.createElement("span"));
    }
    write(cell.firstChild, count === 0 ? "" : row.dataset.verb + howOften(count));
  });
  const told = row.cells[2].lastChild;
  const story = JSON.stringify(deeds);
  if (told.dataset.story !== story) {
    told.dataset.story = story;
    const hadFocus = told.contains(document.activeElement);
    told.replaceChildren(...(deed?.answer ? explain(deed, state.console) : []));
    told.append(...earlier.filter((each) => each.childKey).map(describeEarlier));
    if (hadFocus) {
      row.querySelector("button").focus();
    }
  }
}

/** The console lists all charges in doubt, so the operator may decide about one from an earlier press of the button. */
function describeEarlier(deed) {
  const line = document.createElement("span");
  const fate = deed.fate === "IN_DOUBT" ? "It is still in doubt." : (FATES[deed.fate] ?? "");
  line.className = "earlier";
  line.textContent = "Earlier, child key " + deed.childKey.slice(0, 8) + ": charged" + howOften(deed.guarded) + ". " + fate;
  return line;
}

/** Says what the operator's decision did. It then omits the client's status, because a 409 would read like a failure. */
function explain(deed, console) {
  const received = " The client received " + deed.answer + ". ";
  if (deed.fate !== "IN_DOUBT") {
    return [FATES[deed.fate] ?? received];
  }
  const link = document.createElement("a");
  link.href = console;
  link.target = "_blank";
  link.rel = "noopener";
  link.textContent = "Settle it in the console";
  return [FATES.IN_DOUBT, received, link, ", where its child key begins with " + deed.childKey.slice(0, 8) + "."];
}

/** Returns the text and the kind of the outcome beside a button. */
function outcome(name, state) {
  const health = name === "redis" ? state?.redis : state?.server;
  const isRunning = pressed === name || state?.doing === name;
  if (failure?.name === name) {
    // The obstacle may have changed since the press, for example because the demo has started.
    return [failure.text ?? obstacle(name, state), "bad"];
  }
  if (name in OUTAGES && health === "DOWN") {
    return [OUTAGES[name].DOWN, "bad"];
  }
  if (name in OUTAGES && health === "BACK") {
    return [OUTAGES[name].BACK, "good"];
  }
  return [isRunning ? "Running…" : ""];
}

/** Returns why a button does nothing now, or nothing if it works. */
function obstacle(name, state) {
  if (!state) {
    return "The demo is starting, or has stopped.";
  }
  if (pressed || state.doing) {
    return "A scenario is still running, maybe in another tab. Press again when it has ended.";
  }
  return state.isInvited || name === "redis" ? "" : "Press again when the run in the terminal has finished.";
}

/** The buttons are never disabled, because a disabled button loses the focus. */
function showButtons() {
  document.querySelectorAll("button").forEach((button) => {
    const isBlocked = Boolean(obstacle(button.value, shown));
    if (failure?.name === button.value && !failure.text && !isBlocked) {
      failure = null;
    }
    button.ariaDisabled = String(isBlocked);
    report(find("#" + button.value + " .outcome"), ...outcome(button.value, shown));
  });
}

function show(state) {
  BOOKS.forEach((name) => showBook(name, state));
  const down = [state.server === "DOWN" && OUTAGES.crash.DOWN, state.redis === "DOWN" && OUTAGES.redis.DOWN].filter(Boolean);
  report(find("#phase"), [...down, phase(state)].join(" ").trim(), down.length > 0 ? "bad" : "");
  find("#ledger").href = state.ledger;
  find("#ledger").hidden = false;
  find("#wait").hidden = state.isInvited;
  document.querySelectorAll("#try tbody tr").forEach((row) => showDeeds(row, state.deeds[row.id] ?? [], state));
  write(find("button[value=redis]"), state.redis === "DOWN" ? "Restart Redis without its data" : "Kill Redis");
}

async function readState() {
  try {
    const state = await (await fetch("state")).json();
    shown = state.guarded ? state : null;
    if (shown) {
      show(shown);
    }
  } catch {
    shown = null;
    report(find("#phase"), "The demo has stopped.", "bad");
  }
  showButtons();
}

async function refresh() {
  await readState();
  setTimeout(refresh, document.hidden ? 5 * REFRESH_MILLIS : REFRESH_MILLIS);
}

/** Updates the outcomes, and scrolls to that of a button unless the visitor has moved on. */
function reveal(name) {
  showButtons();
  if (document.activeElement.value === name) {
    find("#" + name).scrollIntoView({ block: "nearest" });
  }
}

async function press(name) {
  if (obstacle(name, shown)) {
    failure = pressed === name ? null : { name };
    return reveal(name);
  }
  failure = null;
  pressed = name;
  reveal(name);
  const response = await fetch(name, { method: "POST", headers: { "X-Requested-By": "demo" } }).catch(() => null);
  if (response?.status === 409) {
    failure = { name, text: "This did not run, because another tab was running a scenario. Press again." };
  } else if (!response?.ok) {
    failure = { name, text: "This has failed. The terminal has the cause." };
  }
  await readState();
  pressed = "";
  reveal(name);
}

document.querySelectorAll("button").forEach((button) => button.addEventListener("click", () => press(button.value)));

refresh();
