// What readers do in the first picture (e2e/first-picture.mjs). It answers the first click, "Why?" and its
// tabs by itself; the page does the same before it takes the picture's place. All else is carried out after
// that, in order.
import { text } from "./files.js";
import { isComplete, need } from "./loading.js";
import { classList, dataset, isFirstVisit, keepAtTheEnd, language, parsed, started } from "./visit.js";

/** The crash button: `crashed` once it was clicked, `crashing` until the picture shows the result. */
let crashed, crashing;
let carriedOut, focused;
let actions = [];
const inPicture = (selector) => document.querySelector(`.first-picture ${selector}`);
const inPage = (selector) => document.querySelector(`#app ${selector}`);

/** Shows the picture in the reader's language. */
async function translate() {
  const place = inPicture("");
  if (!isFirstVisit || language === "en" || !place.firstChild) return;
  const picture = await text(`first-${language}`);
  if (!picture || !place.isConnected) return;
  place.innerHTML = picture;
  document.documentElement.lang = language;
  classList.remove("another");
}
parsed.then(translate);

/** The page's element for one of the picture. */
function twin(element) {
  const named = element.closest("[data-early]");
  const other = inPage(`[data-testid="${named?.dataset.early}"]`);
  const alike = (root) => [root, ...root.querySelectorAll(element.tagName)];
  return other && alike(other)[alike(named).indexOf(element)];
}

/** Shows what the crash changes, unless the reader types first: the changes don't have that text. */
async function crash(button) {
  if (crashed) return;
  crashed = crashing = button;
  button.classList.add("waiting");
  const [file] = await Promise.all([text(`crashed-${language}`), parsed]);
  if (!file || !crashing?.isConnected) return;
  crashing = null;
  const changes = JSON.parse(file);
  const old = changes.map(([place]) => place.reduce((within, i) => within.children[i], inPicture("")));
  changes.forEach(([, html], i) => replace(old[i], html));
}

/** The script's field stays, since it may have the focus. */
function replace(element, html) {
  if (!element.matches("textarea")) return (element.outerHTML = html);
  const [at, isAtEnd] = [element.selectionStart, element.selectionStart === element.value.length];
  element.value = new DOMParser().parseFromString(html, "text/html").querySelector("textarea").value;
  if (!isAtEnd) element.setSelectionRange(at, at);
}

function showTab(button) {
  inPicture(".tabs [aria-current]").removeAttribute("aria-current");
  button.setAttribute("aria-current", "true");
  const tab = (inPicture("main").dataset.tab = button.dataset.early.replace("tab-", ""));
  // The page opens what is folded on this tab. A click would fold it again.
  const toggle = inPicture(`[data-early="${tab}-toggle"]`);
  toggle?.classList.add("waiting");
  toggle?.setAttribute("disabled", "");
}

function note(element) {
  // A repeated click counts once, except on + and −. A later action cancels a click on a menu.
  const counts = (old) => (old !== element || old.matches(".count button")) && !old.matches("[aria-haspopup]");
  actions = [...actions.filter(counts), element];
  element.classList.add("waiting");
}

addEventListener("input", ({ target }) => {
  if (!target.closest(".first-picture")) return;
  if (crashing && target.matches("textarea")) {
    actions.unshift(crashing);
    crashed = crashing = null;
  }
  note(target);
});
keepAtTheEnd(() => inPicture("textarea.waiting")?.value);
addEventListener("click", ({ target }) => {
  const button = target.closest?.(".first-picture button");
  if (button?.closest(".tabs")) showTab(button);
  else if (button?.dataset.early === "crash-leader" && actions.length === 0) crash(button);
  else if (button) note(button);
  if (button?.dataset.early !== "why-worst") return;
  // The picture has the reason. The reader may tap on before the page could show it.
  showTab(inPicture(`[data-early="tab-events"]`));
  inPicture(".why").scrollIntoView({ block: "nearest" });
});

/** Whether the page can't take the picture's place yet, because it doesn't show what the picture shows. */
export function isBehindPicture() {
  if (classList.contains("another") || !inPicture("main")) return false;
  focused = inPicture(":focus");
  const { tab } = inPicture("main").dataset;
  const top = (part) => inPicture(part).getBoundingClientRect().top;
  if (!isComplete && (tab !== "cluster" || top(".why") < top(".transport"))) {
    need();
    return true;
  }
  if (inPage(".running")) return true;
  if (tab !== inPage("main").dataset.tab) {
    twin(inPicture(".tabs [aria-current]")).click();
    return true;
  }
  if (!crashed) return false;
  if (!carriedOut) inPage(`[data-testid="crash-leader"]`)?.click();
  carriedOut ??= performance.now();
  return !inPage(`[data-testid="cure"]`) && performance.now() < carriedOut + 10_000;
}

function carryOut(element) {
  const other = twin(element);
  if (!other || other.matches("button")) return other?.click();
  other.value = element.value;
  for (const type of ["input", "change"]) other.dispatchEvent(new Event(type, { bubbles: true }));
}

started.then(async () => {
  // Typed text and the focus move at once, so that no keystroke is lost.
  const isTyped = (element) => element.matches("textarea") || (element === focused && element.type === "number");
  actions.filter(isTyped).forEach(carryOut);
  const field = focused && twin(focused);
  field?.focus({ preventScroll: true });
  if (field?.matches("textarea")) field.setSelectionRange(focused.selectionStart, focused.selectionEnd);
  const others = actions.filter((element) => !isTyped(element));
  const marked = others.map(twin);
  for (const other of marked) other?.classList.add("waiting");
  for (const [i, element] of others.entries()) {
    do await new Promise(requestAnimationFrame);
    while (!isComplete || "busy" in dataset || inPage(".running"));
    marked[i]?.classList.remove("waiting");
    carryOut(element);
  }
});
