// Everything that comes from the server is written as text, never as markup: names and notes are untrusted.

const REFRESH_MILLIS = 5000;
const TIMEOUT_MILLIS = 20000;
const MOST = 100;
const MINUTES = 60;
const PLOT_HEIGHT = 36;
const COLUMN = 4;

// Without a name and password that the URL may hold: a browser sends no request to such a URL.
const records = location.origin + new URL("../records", import.meta.url).pathname;

const byId = (id) => document.getElementById(id);
const bodyOf = (section) => byId(section).querySelector("tbody");
const dialog = byId("decision");

let serverAhead = 0; // milliseconds
let refreshes = 0;
let lastResponse = 0;
let timer = 0;
let decided = null; // the record that the dialog is about

/* Requests */

class Rejected extends Error {}

async function ask(path, body) {
  const post = body && {
    method: "POST",
    headers: { "Content-Type": "application/json", "X-Requested-By": "console" },
    body: typeof body === "string" ? body : JSON.stringify(body),
  };
  const response = await fetch(records + path, {
    ...post,
    redirect: "manual",
    signal: AbortSignal.timeout(TIMEOUT_MILLIS),
  });
  if (response.ok) {
    return response.json();
  }
  if (response.type === "opaqueredirect" || [401, 403, 404].includes(response.status)) {
    throw new Rejected("You are no longer logged in as an operator. Log in again, then reload this page.");
  }
  const problem = await response.json().catch(() => ({}));
  throw new Rejected(problem.detail ?? problem.title ?? "The server responded with status " + response.status + ".");
}

const reason = (failure) =>
  failure instanceof Rejected ? failure.message : "The server does not respond. This page keeps trying.";

/* Words */

/** Changes nothing where nothing changed, so that a screen reader does not say it again. */
function write(node, text) {
  if (node.textContent !== String(text)) {
    node.textContent = text;
  }
}

function element(name, className, ...content) {
  const made = document.createElement(name);
  made.className = className;
  made.append(...content);
  return made;
}

function length(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (minutes < 2) {
    return seconds + " s";
  }
  if (hours < 2) {
    return minutes + " min";
  }
  return hours < 48 ? hours + " h " + (minutes % 60) + " min" : Math.floor(hours / 24) + " days";
}

const serverNow = () => Date.now() + serverAhead;
const ago = (time) => length(serverNow() - Date.parse(time));
const clock = (time) => new Date(time).toLocaleTimeString([], { hour: "2-digit", minute: "2-digit" });

/** To the second, as the remote system's list has it; with the date if it is not today's. */
function exactly(time) {
  const date = new Date(time);
  const isToday = date.toDateString() === new Date(serverNow()).toDateString();
  return date.toLocaleString([], { dateStyle: isToday ? undefined : "medium", timeStyle: "medium" });
}

const times = (count) => (count === 1 ? "once" : count + " times");
const STEPS = { "in-doubt": "Decide…", running: "Release…", succeeded: "Change…", free: "Erase…" };
const STATES = { "in-doubt": "in doubt", running: "running", succeeded: "done", free: "released: the next call runs" };

const hasThrown = (record) => record.failure && record.state === "succeeded";
const state = (record) => (hasThrown(record) ? "failed" : STATES[record.state]);

const keyLine = (label, value) => element("div", "", label + " ", element("code", "", value));

/** What to look up on the remote side. Changes nothing if nothing changed, so that a selection survives a refresh. */
function showKeys(node, record) {
  const keys = Object.entries(record.childKeys ?? {}).map(([name, value]) => ["child key " + name + ":", value]);
  if (record.key) {
    keys.unshift(["key:", record.key]);
  }
  if (node.dataset.shown !== JSON.stringify(keys)) {
    node.dataset.shown = JSON.stringify(keys);
    node.replaceChildren(...keys.map(([label, value]) => keyLine(label, value)));
  }
}

function facts(record) {
  const expired = record.leaseUntil && Date.parse(record.leaseUntil) < serverNow();
  return [
    "since " + exactly(record.since),
    record.expiresAt && "expires " + exactly(record.expiresAt),
    hasThrown(record) && "threw " + record.failure,
    record.tenant && "tenant " + record.tenant,
    record.datasource && "datasource " + record.datasource,
    record.attempts > 1 && record.attempts + " attempts",
    expired && "lease expired " + ago(record.leaseUntil) + " ago",
    record.timesAsked > 0 && "reconciler asked " + times(record.timesAsked),
    record.note,
  ]
    .filter(Boolean)
    .join(" · ");
}

/* Tables whose rows stay where they are, so that the focus does, too */

function fill(section, items, key, make, update) {
  const body = bodyOf(section);
  const old = new Map([...body.rows].map((row) => [row.dataset.key, row]));
  items.forEach((item, index) => {
    const row = old.get(key(item)) ?? make();
    old.delete(key(item));
    row.dataset.key = key(item);
    update(row, item);
    if (body.rows[index] !== row && !row.contains(document.activeElement)) {
      body.insertBefore(row, body.rows[index] ?? null);
    }
  });
  old.forEach(remove);
  const filled = byId(section).querySelector(".filled");
  filled.hidden = items.length === 0;
  const empty = byId(section).querySelector(".empty");
  if (empty) {
    empty.hidden = items.length > 0;
  }
}

function remove(row) {
  const focused = row.contains(document.activeElement);
  const next = (row.nextElementSibling ?? row.previousElementSibling)?.querySelector("button:not([hidden])");
  const heading = row.closest("section").querySelector("h2");
  row.remove();
  if (focused) {
    (next ?? heading).focus();
  }
}

function recordRow() {
  const button = element("button", "");
  button.type = "button";
  const more = element("div", "quiet", element("b", "for"), " ", element("span", ""));
  const head = element("th", "", element("span", ""), more, element("div", "keys"));
  head.scope = "row";
  const row = element("tr", "", head, element("td", "decide", button));
  button.addEventListener("click", () => open(row.record));
  return row;
}

function showRecord(row, record, isFound) {
  row.record = record;
  const [name, more, keys] = row.cells[0].children;
  write(name, isFound ? record.operation + ": " + state(record) : record.operation);
  write(more.lastChild, facts(record));
  showKeys(keys, record);
  const button = row.cells[1].firstChild;
  write(button, STEPS[record.state]);
  button.setAttribute("aria-label", STEPS[record.state] + " " + record.operation + ", since " + exactly(record.since));
  tick(row);
}

const tick = (row) => write(row.querySelector(".for"), ago(row.record.since));

function showRecords(section, list) {
  const show = (row, record) => showRecord(row, record, section === "search");
  fill(section, list, (record) => record.id, recordRow, show);
}

function showJob(row, job) {
  row.record = job.record;
  const [name, more, keys] = row.cells[0].children;
  write(name, job.operation);
  more.firstChild.className = job.state;
  write(more.firstChild, job.state === "unknown" ? "no run in the database" : job.state);
  const about = [
    job.periodMillis > 0 && "period " + length(job.periodMillis).replace(" 0 min", ""),
    job.lastRun && "last run " + exactly(job.lastRun),
    job.nextDue && (Date.parse(job.nextDue) > serverNow() ? "next due " : "due since ") + exactly(job.nextDue),
    job.record?.tenant && "tenant " + job.record.tenant,
    job.record?.datasource && "datasource " + job.record.datasource,
    job.record?.note,
  ];
  write(more.lastChild, "· " + about.filter(Boolean).join(" · "));
  showKeys(keys, job.record ?? {});
  const button = row.cells[1].firstChild;
  button.hidden = job.record?.state !== "succeeded";
  write(button, "Run again…");
  button.setAttribute("aria-label", "Run again… " + job.operation);
}

function deployedRow() {
  const head = element("th", "", element("span", ""), element("div", "keys", element("code", "")));
  head.scope = "row";
  return element("tr", "", head, element("td", "number"), element("td", "number"));
}

function showDeployed(row, operation) {
  write(row.cells[0].firstChild, operation.operation);
  write(row.querySelector("code"), operation.key);
  write(row.cells[1], operation.store);
  const followsSchedule = operation.retentionMillis === 0;
  write(row.cells[2], followsSchedule ? "until the next tick" : length(operation.retentionMillis).replace(" 0 min", ""));
}

/* The plot */

function columns(operation) {
  const now = Math.floor(serverNow() / 60000);
  const all = Array.from({ length: MINUTES }, () => ({ ran: 0, stopped: 0, failed: 0 }));
  for (const minute of operation.minutes) {
    const column = all[MINUTES - 1 - now + Math.floor(Date.parse(minute.at) / 60000)];
    if (column) {
      column.stopped = minute.duplicates;
      column.failed = minute.failures;
      column.ran = Math.max(0, minute.calls - minute.duplicates - minute.failures);
    }
  }
  return all;
}

const total = (column) => column.ran + column.stopped + column.failed;
const sum = (all, part) => all.reduce((before, column) => before + column[part], 0);

function shape(name, className, attributes) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", name);
  made.setAttribute("class", className);
  Object.entries(attributes).forEach(([attribute, value]) => made.setAttribute(attribute, value));
  return made;
}

function operationRow() {
  const plot = shape("svg", "plot", {
    viewBox: "0 0 " + MINUTES * COLUMN + " " + PLOT_HEIGHT,
    preserveAspectRatio: "none",
    "aria-hidden": "true", // the numbers beside it say it
  });
  plot.append(shape("rect", "axis", { y: PLOT_HEIGHT - 1, width: MINUTES * COLUMN, height: 1 }));
  plot.append(...["ran", "stopped", "failed"].map((part) => shape("path", part, {})));
  const head = element("th", "", element("span", ""), element("span", "minute quiet"), plot);
  head.scope = "row";
  const numbers = ["", "", ""].map(() => element("td", "number"));
  const row = element("tr", "", head, ...numbers);
  plot.addEventListener("pointermove", (event) => showMinute(row, event));
  plot.addEventListener("pointerleave", () => write(row.querySelector(".minute"), row.usual));
  return row;
}

function showOperation(row, operation) {
  const all = columns(operation);
  row.columns = all;
  write(row.cells[0].firstChild, operation.operation || "all others");
  write(row.cells[1], all.reduce((before, column) => before + total(column), 0).toLocaleString());
  write(row.cells[2], sum(all, "stopped").toLocaleString());
  write(row.cells[3], sum(all, "failed").toLocaleString());
  const most = Math.max(1, ...all.map(total));
  row.usual = "up to " + most.toLocaleString() + " per minute";
  if (!row.querySelector(".plot:hover")) {
    write(row.querySelector(".minute"), row.usual);
  }
  const scale = (PLOT_HEIGHT - 1) / most;
  const below = all.map(() => PLOT_HEIGHT - 1);
  for (const part of ["ran", "stopped", "failed"]) {
    const bars = all.map((column, index) => {
      const height = column[part] && Math.max(1, column[part] * scale);
      const top = (below[index] -= height);
      return height && "M" + index * COLUMN + " " + top + "h" + (COLUMN - 1) + "v" + height + "h" + (1 - COLUMN) + "z";
    });
    row.querySelector("path." + part).setAttribute("d", bars.filter(Boolean).join(""));
  }
}

function showMinute(row, event) {
  const box = event.currentTarget.getBoundingClientRect();
  const index = Math.min(MINUTES - 1, Math.floor(((event.clientX - box.left) / box.width) * MINUTES));
  const column = row.columns[Math.max(0, index)];
  const time = clock(serverNow() - (MINUTES - 1 - index) * 60000);
  const text = time + ": " + column.ran + " ran, " + column.stopped + " stopped, " + column.failed + " failed";
  write(row.querySelector(".minute"), text);
}

/* The whole page */

function showStores(stores) {
  byId("stores").replaceChildren(
    ...stores.map((store) => {
      const note = store.note ? ": " + store.note : "";
      return element("li", store.state, store.name + (store.state === "up" ? " is up" : " is " + store.state + note));
    }),
  );
}

function showActivity(activity) {
  serverAhead = Date.parse(activity.now) - Date.now();
  const stores = JSON.stringify(activity.stores);
  if (byId("stores").dataset.shown !== stores) {
    byId("stores").dataset.shown = stores;
    showStores(activity.stores);
  }
  fill("activity", activity.operations, (operation) => operation.operation, operationRow, showOperation);
  fill("deployed", activity.deployed, (operation) => operation.operation, deployedRow, showDeployed);
  const names = activity.deployed.map((operation) => operation.operation);
  byId("operations").replaceChildren(...names.map((name) => new Option(name)));
}

function showList(section, list) {
  showRecords(section, list);
  write(byId(section).querySelector(".count"), list.length === MOST ? MOST + " or more" : list.length || "");
}

function showDoubts(doubts) {
  showList("doubts", doubts);
  document.title = (doubts.length > 0 ? doubts.length + " in doubt · " : "") + "Idempotent calls";
}

function alarm(text) {
  write(byId("alarm"), text);
  byId("alarm").hidden = text === "";
}

async function refresh() {
  clearTimeout(timer);
  const mine = ++refreshes;
  const responses = await Promise.allSettled([
    ask("/activity").then((activity) => () => showActivity(activity)),
    ask("?state=in-doubt&most=" + MOST).then((doubts) => () => showDoubts(doubts.records)),
    ask("?state=running&most=" + MOST).then((running) => () => showList("running", running.records)),
  ]);
  if (mine !== refreshes) {
    return;
  }
  // One store may be down while the others respond.
  responses.filter((response) => response.status === "fulfilled").forEach((response) => response.value());
  const failed = responses.find((response) => response.status === "rejected");
  alarm(failed ? reason(failed.reason) : "");
  lastResponse = failed ? lastResponse : Date.now();
  if (!document.hidden) {
    timer = setTimeout(refresh, REFRESH_MILLIS);
  }
}

/** Not a part of every refresh: the server reads all finished records for it. */
async function loadFailed() {
  try {
    showList("failed", (await ask("?state=failed&most=" + MOST)).records);
    write(byId("failed-status"), "As of " + exactly(serverNow()) + ".");
  } catch (failure) {
    write(byId("failed-status"), failure instanceof Rejected ? failure.message : "The server does not respond.");
  }
}

/** The server can read all records for this list, too. An application without jobs does not show it. */
async function loadJobs() {
  try {
    const { jobs } = await ask("/jobs?most=" + MOST);
    byId("jobs").hidden = jobs.length === 0;
    fill("jobs", jobs, (job) => job.record?.id ?? job.operation, recordRow, showJob);
    const overdue = jobs.filter((job) => job.state === "overdue").length;
    write(byId("jobs").querySelector(".count"), overdue > 0 ? overdue + " overdue" : "");
    write(byId("jobs-status"), "As of " + exactly(serverNow()) + ".");
  } catch (failure) {
    byId("jobs").hidden = false;
    write(byId("jobs-status"), failure instanceof Rejected ? failure.message : "The server does not respond.");
  }
}

function tickAll() {
  document.querySelectorAll(".for").forEach((time) => tick(time.closest("tr")));
  const age = Date.now() - lastResponse;
  write(byId("age"), lastResponse === 0 ? "" : age < 2 * REFRESH_MILLIS ? "live" : length(age) + " old");
}

/* The decision */

const DONE = {
  free: "the next delivery runs.",
  "happened-without-result": "it does not run again.",
  happened: "it does not run again, and retries get the result.",
  "ask-again": "the reconciler is asked again.",
  "run-again": "the next delivery runs again.",
  erase: "its key text and result are erased.",
};

function open(record) {
  decided = record;
  dialog.className = record.state;
  write(byId("decision-heading"), record.operation + ", " + state(record) + " for " + ago(record.since));
  write(byId("decision-facts"), facts(record));
  write(byId("decision-time"), exactly(record.since));
  showKeys(byId("decision-keys"), record);
  write(byId("computed"), "");
  write(byId("decision-error"), "");
  dialog.querySelectorAll("input, textarea").forEach((field) => (field.value = ""));
  dialog.querySelectorAll("details").forEach((details) => (details.open = false));
  dialog.showModal();
  byId("why").focus();
}

async function computeChildKey() {
  const name = byId("child-name").value;
  const record = decided;
  const computed = await ask("/" + encodeURIComponent(record.id) + "/child-key", { name }).then(
    (reply) => keyLine("child key " + name + ":", reply.childKey),
    reason,
  );
  if (record === decided) {
    byId("computed").replaceChildren(computed);
  }
}

/* As it was typed: JavaScript would round a number with many digits. */
function result() {
  const text = byId("result").value.trim() || "null";
  try {
    JSON.parse(text);
    return text;
  } catch {
    throw new Rejected("The result is not JSON. Put a string in double quotes.");
  }
}

async function decide(step) {
  const why = byId("why").value.trim();
  if (why === "") {
    write(byId("decision-error"), "First write what you found, so that others can follow it.");
    byId("why").focus();
    return;
  }
  const buttons = dialog.querySelectorAll("button");
  buttons.forEach((button) => (button.disabled = true));
  // A refresh that overtook the response would remove the row to which the dialog returns the focus.
  clearTimeout(timer);
  refreshes++;
  try {
    const body = step === "happened" ? '{"why":' + JSON.stringify(why) + ',"result":' + result() + "}" : { why };
    const response = await ask("/" + encodeURIComponent(decided.id) + "/" + step, body);
    const outcome = response.changed ? DONE[step] : "the record had changed meanwhile, and nothing was done. This is how it is now.";
    write(byId("news"), decided.operation + ": " + outcome);
    dialog.close();
    showRecords("search", []);
    write(byId("found"), "");
    loadJobs();
    if (decided.state === "succeeded" || decided.failure) {
      loadFailed();
    }
  } catch (failure) {
    write(byId("decision-error"), reason(failure));
  } finally {
    buttons.forEach((button) => (button.disabled = false));
    refresh();
  }
}

/* The search */

async function search(form) {
  const value = (name) => form.elements[name].value.trim();
  const call = { operation: value("operation") };
  for (const name of ["tenant", "caller"]) {
    if (value(name) !== "") {
      call[name] = value(name);
    }
  }
  const parts = value("key") === "" ? [] : value("key").split("\n");
  const key = parts.map((part) => (part.trim() === "(absent)" ? null : part.trim()));
  const found = (await ask("/search", { ...call, key })).records;
  showRecords("search", found);
  write(byId("found"), found.length > 0 ? "Found." : "No call has this key. Check each part, also the constant parts that the annotation puts into the key.");
}

/* Events */

byId("search").querySelector("form").addEventListener("submit", (event) => {
  event.preventDefault();
  search(event.target).catch((failure) => write(byId("found"), reason(failure)));
});

// The Enter key must not press the first button.
dialog.querySelector("form").addEventListener("submit", (event) => event.preventDefault());
dialog.addEventListener("click", (event) => {
  const step = event.target.closest("button")?.value;
  if (step === "close") {
    dialog.close();
  } else if (step === "child-key") {
    computeChildKey();
  } else if (step) {
    decide(step);
  }
});
byId("child-name").addEventListener("keydown", (event) => event.key === "Enter" && computeChildKey());
byId("failed-reload").addEventListener("click", loadFailed);
byId("jobs-reload").addEventListener("click", loadJobs);
document.addEventListener("visibilitychange", () => document.hidden || refresh());

setInterval(tickAll, 1000);
refresh();
loadFailed();
loadJobs();
