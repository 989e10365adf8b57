// The live page of `highwater cluster`. The tool draws; this asks for its pictures, and sends lines of script.

/**
 * What viewer.rs sends.
 * @typedef {object} View
 * @property {string[]} verdict
 * @property {string} time
 * @property {string} notice
 * @property {boolean} ended
 * @property {string} cluster
 * @property {string} charts
 * @property {[value: string, name: string][]} choices
 * @property {string} choice
 * @property {[label: string, line: string | null][]} buttons
 * @property {string} script
 */

/** The shortest and the longest pause between two pictures, in ms. At its end, the tool waits only 2 s for a page. */
const [PAUSE_MIN, PAUSE_MAX] = [250, 1500];

const by = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));
const choice = /** @type {HTMLSelectElement} */ (by("choice"));
const field = /** @type {HTMLInputElement} */ (by("line"));
const controls = /** @type {HTMLFieldSetElement} */ (by("controls"));

let chosen = "any";
/** Ends the pause before the next picture. */
let hurry = () => {};
/** @type {WeakMap<Element, string>} */
const shown = new WeakMap();

/**
 * Whether an element shows something else so far. What hasn't changed is left alone, so that it can be selected.
 * @param {Element} element
 * @param {string} content
 */
function changes(element, content) {
  const isNew = shown.get(element) !== content;
  shown.set(element, content);
  return isNew;
}

/**
 * Shows a sentence, with what stands between backticks as code.
 * @param {Element} element
 * @param {string} text
 */
function say(element, text) {
  const code = (/** @type {string} */ textContent) => Object.assign(document.createElement("code"), { textContent });
  if (changes(element, text)) element.replaceChildren(...text.split("`").map((part, i) => (i % 2 ? code(part) : part)));
}

/**
 * Gives an element this many children. Those that it has stay, and so does the focus.
 * @param {string} id
 * @param {string} tag
 * @param {number} count
 */
function children(id, tag, count) {
  const parent = by(id);
  while (parent.children.length > count) parent.lastElementChild?.remove();
  while (parent.children.length < count) parent.append(document.createElement(tag));
  return /** @type {HTMLElement[]} */ ([...parent.children]);
}

/** @param {View} view */
function show(view) {
  const [answer = document.title, ...details] = view.verdict;
  say(by("answer"), answer);
  say(by("time"), view.time);
  say(by("notice"), view.notice);
  // The chart crate has escaped every name in them.
  if (changes(by("cluster"), view.cluster)) by("cluster").innerHTML = view.cluster;
  if (changes(by("charts"), view.charts)) by("charts").innerHTML = view.charts;
  if (changes(by("script"), view.script)) by("script").textContent = view.script;
  if (changes(choice, JSON.stringify(view.choices))) {
    choice.replaceChildren(...view.choices.map(([value, name]) => new Option(name, value)));
  }
  const value = chosen === "any" ? view.choice : chosen;
  if (choice.value !== value) choice.value = value;
  children("verdict", "li", details.length).forEach((item, i) => say(item, details[i]));
  children("buttons", "button", view.buttons.length).forEach((button, i) => {
    const [label, line] = view.buttons[i];
    say(button, label);
    button.dataset.line = line ?? "";
    button.ariaDisabled = `${!line}`;
  });
  by("details").hidden = details.length === 0;
  by("choosing").hidden = !view.cluster;
  by("empty").hidden = Boolean(view.cluster || view.notice);
}

/**
 * Sends a line of script, and shows the reply. Gives whether it was carried out.
 * @param {string} line
 */
async function send(line) {
  const reply = by("reply");
  try {
    const response = await fetch("script", { method: "POST", body: line });
    reply.textContent = response.ok ? reply.dataset.added + line : await response.text();
    reply.className = response.ok ? "" : "bad";
    return response.ok;
  } catch {
    // The next picture fails too, and says so.
    return false;
  } finally {
    hurry();
  }
}

/**
 * The broker whose name or log is under the pointer. The picture may be replaced during a click, so its elements get no events.
 * @param {MouseEvent} event
 */
function brokerAt({ clientX: x, clientY: y }) {
  const brokers = controls.disabled ? [] : [...by("cluster").querySelectorAll("[data-node^=broker-]")];
  return brokers.find((broker) => {
    const log = by("cluster").querySelector(`[data-node=${broker.getAttribute("data-node")?.replace("broker", "log")}]`);
    const [{ left, top, bottom }, { right }] = [broker, log ?? broker].map((part) => part.getBoundingClientRect());
    return left <= x && x <= right && top <= y && y <= bottom;
  });
}

by("cluster").onpointermove = (event) => (by("cluster").style.cursor = brokerAt(event) ? "pointer" : "");
by("cluster").onclick = (event) => {
  const broker = brokerAt(event);
  const verb = broker?.getAttribute("data-state") === "down" ? "start" : "crash";
  if (broker) send(`${verb} ${broker.getAttribute("data-node")?.replace("-", " ")}`);
};
by("buttons").onclick = ({ target }) => {
  if (target instanceof HTMLButtonElement && target.dataset.line) send(target.dataset.line);
};
by("form").onsubmit = async (event) => {
  event.preventDefault();
  const line = field.value;
  if ((await send(line)) && field.value === line) field.value = "";
};
choice.onchange = () => {
  chosen = choice.value;
  hurry();
};
document.onvisibilitychange = () => hurry();

/** Shows one picture after another, until the run has ended. */
async function watch() {
  for (;;) {
    const start = performance.now();
    if (!document.hidden) {
      const response = await fetch(`view/${by("live").clientWidth}/${chosen}`);
      /** @type {View} */
      const view = await response.json();
      show(view);
      if (view.ended) return;
    }
    const pause = Math.min(Math.max(PAUSE_MIN, 3 * (performance.now() - start)), PAUSE_MAX);
    await new Promise((resolve) => {
      hurry = () => resolve(null);
      setTimeout(resolve, pause);
    });
  }
}

await watch().catch(() => {
  say(by("time"), "");
  say(by("notice"), by("notice").dataset.gone ?? "");
});
controls.disabled = true;
for (const button of by("buttons").children) button.ariaDisabled = "true";
