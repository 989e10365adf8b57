// The first picture (web/js/first-picture.mjs). Only its crash button works: it shows a second picture, and
// the page repeats the crash before it takes their place.
import { text } from "./files.js";
import { classList, isFirstVisit, language, parsed } from "./visit.js";

const CRASH = ".verdict .next .primary";
const place = () => document.querySelector(".first-picture");
const hasPicture = parsed.then(() => isFirstVisit && place().firstChild);
const crashedPicture = hasPicture.then((has) => has && text(`crashed-${language}`));
/** Whether the reader has clicked the button, and when the page repeated that. */
let crashed, repeated;

// The document holds the picture in English.
hasPicture.then(async (has) => {
  const picture = has && language !== "en" && (await text(`first-${language}`));
  if (!picture || !place()) return;
  place().innerHTML = picture;
  document.documentElement.lang = language;
  classList.remove("another");
});

addEventListener("click", async ({ target }) => {
  const button = target.closest?.(`.first-picture ${CRASH}`);
  if (!button || crashed) return;
  crashed = true;
  button.classList.add("waiting");
  const picture = await crashedPicture;
  if (picture && place()) place().innerHTML = picture;
});

/** Whether the page can't take the picture's place yet, because it doesn't show what the picture shows. */
export function isBehindPicture() {
  if (classList.contains("another") || !place().firstChild) return false;
  if (document.querySelector("#app .running")) return true;
  if (!crashed) return false;
  if (!repeated) document.querySelector(`#app ${CRASH}`)?.click();
  repeated ??= performance.now();
  return !document.querySelector(`#app .bad:not(:has(.outdated))${CRASH}`) && performance.now() < repeated + 10_000;
}
