// The browser, and what it complains about.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { chromium } from "playwright-core";

const DISABLED = [
  // For each new window, Chromium would start processes for its toolbar and for the next page.
  ...["InitialWebUI", "PreloadTopChromeWebUI", "SpareRendererForSitePerProcess", "WebUIReloadButton"],
  ...["WebUIOmniboxAimPopup", "WebUIOmniboxFullPopup", "WebUIOmniboxPopup"],
  // This list replaces Playwright's own, which has these.
  ...["AimEnabled", "AvoidCorsURLLoaderRestartOnRedirect", "AvoidUnnecessaryBeforeUnloadCheckSync"],
  ...["DestroyProfileOnBrowserClose", "HttpsFirstBalancedModeAutoEnable", "HttpsUpgrades", "LensOverlay"],
  ...["MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PaintHolding", "PreconnectToSearch"],
  "ThirdPartyStoragePartitioning",
];

/** For pages that are closed after a few seconds: only WebAssembly that runs very often is optimised. */
export const SHORT_VISITS = "--js-flags=--wasm-tiering-budget=200000000";

/** Starts the Chromium that `cargo xtask` found, with the flags of the other browser tests and `more`. */
export function launch(...more) {
  const flags = readFileSync(join(import.meta.dirname, "chromium-flags.txt"), "utf8");
  const usual = flags.split("\n").filter((flag) => flag !== "" && flag !== "--headless");
  return chromium.launch({
    executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
    args: [...usual, `--disable-features=${DISABLED}`, ...more],
  });
}

/** A list that grows by every console error or warning, exception, and failed request. */
export function watch(context) {
  const complaints = [];
  context.on("console", (message) => {
    const kind = message.type();
    if (kind === "error" || kind === "warning") complaints.push(`${kind}: ${message.text()}`);
  });
  context.on("weberror", (error) => complaints.push(`exception: ${error.error()}`));
  context.on("requestfailed", (request) => {
    // A page that is left while it loads something has that request aborted.
    if (request.failure()?.errorText === "net::ERR_ABORTED") return;
    complaints.push(`request failed: ${request.url()} ${request.failure()?.errorText}`);
  });
  context.on("response", (response) => {
    if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
  });
  return complaints;
}
