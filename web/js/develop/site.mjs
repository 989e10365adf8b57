// Serves a page that is still being built. Its documents get notice.js, which hears of each new state.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { serve } from "../server.mjs";

/**
 * @typedef {import("node:http").ServerResponse} Response
 * @typedef {import("../progress.mjs").Progress} Progress
 * @typedef {object} State
 * @property {number} build Another number for each page that is built, and 0 before the first.
 * @property {Progress} [waiting] How far the build is, if somebody waits for it.
 */

const NOTICE = readFileSync(join(import.meta.dirname, "notice.js"), "utf8");
const BLANK = `<!doctype html><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>Highwater</title><link rel="icon" href="data:,"><body>`;

export class Site {
  #root;
  #build = 0;
  /** @type {string[] | undefined} The files that are ready, unless all are. */
  #ready = [];
  /** @type {Progress} */
  #progress = { line: "" };
  /** @type {Set<() => void>} Each lets a waiting request go on. */
  #held = new Set();
  /** @type {Set<Response>} */
  #listeners = new Set();

  /** @param {string} root */
  constructor(root) {
    this.#root = root;
  }

  /** @param {number} port */
  listen(port) {
    return serve(this.#root, { port, base: "/", intercept: (name, response) => this.#intercept(name, response) });
  }

  /** @param {Progress} progress */
  report(progress) {
    this.#progress = progress;
    this.#tell();
  }

  /**
   * There is a new page, so far with these files. Browsers load it again.
   * @param {string[]} names
   */
  show(names) {
    [this.#build, this.#ready, this.#progress] = [Math.max(Date.now(), this.#build + 1), names, { line: "" }];
    this.#release();
  }

  /** No more files will come. */
  finish() {
    this.#ready = undefined;
    this.#release();
  }

  #release() {
    for (const goOn of this.#held) goOn();
    this.#held.clear();
    this.#tell();
  }

  #tell() {
    /** @type {State} */
    const state = { build: this.#build, waiting: this.#held.size > 0 || !this.#build ? this.#progress : undefined };
    for (const listener of this.#listeners) listener.write(`data:${JSON.stringify(state)}\n\n`);
  }

  /**
   * Resolves to true if it has taken the request.
   * @param {string} name
   * @param {Response} response
   */
  async #intercept(name, response) {
    if (name === "changes") {
      response.writeHead(200, { "content-type": "text/event-stream", "access-control-allow-origin": "*" });
      this.#listeners.add(response.on("close", () => this.#listeners.delete(response)));
      this.#tell();
      return true;
    }
    const isDocument = /^[\w.-]+\.html$/.test(name);
    if (!isDocument) await this.#untilReady(name, response);
    const page = isDocument && this.#document(name);
    if (!page) return false;
    response.writeHead(200, { "content-type": "text/html", "cache-control": "no-store" });
    response.end(`${page}<script data-build="${this.#build}">${NOTICE}</script>`);
    return true;
  }

  /**
   * @param {string} name
   * @param {Response} response
   */
  async #untilReady(name, response) {
    while (this.#ready?.includes(name) === false && !response.destroyed) {
      await new Promise((resolve) => {
        const goOn = () => resolve(undefined);
        this.#held.add(goOn);
        response.once("close", () => this.#held.delete(goOn) && this.#tell());
        this.#tell();
      });
    }
  }

  /** @param {string} name */
  #document(name) {
    try {
      return this.#build ? readFileSync(join(this.#root, name), "utf8") : BLANK;
    } catch {
      return undefined;
    }
  }
}
