// The tasks of a sandbox. One that is done has its reason, and a link to the run that did it.
import { make } from "../markup.js";
import { loadProof, storeProof } from "./progress.js";

/**
 * @param {string} text
 * @param {string} href
 */
const link = (text, href) => Object.assign(make("a", text), { href, target: "_blank", rel: "noopener" });

/** An address of `highwater open`, whose path gives access to the reader's file. It must not be passed on. */
const SECRET = /^http:\/\/[^/]+\/[\da-f]{32}\//;

export class Tasks {
  box = Object.assign(make("div", ""), { id: "tasks" });
  #cluster;
  #playground;
  #looksInLink;
  #words;
  #list = make("ul", "");
  #forget;
  /** @type {HTMLElement[]} */
  #items = [];
  #done = 0;

  /**
   * @param {import("./types.js").Cluster} cluster
   * @param {URL | undefined} playground Without one, there are no links.
   * @param {() => string} looksInLink
   */
  constructor(cluster, playground, looksInLink) {
    this.#looksInLink = looksInLink;
    this.#cluster = cluster;
    this.#playground = playground;
    this.#words = cluster.words();
    this.#forget = make("button", this.#words.forget);
    this.#forget.onclick = () => {
      for (const { key } of cluster.tasks()) storeProof(key, null);
      cluster.forgetTasks();
      this.#fillList();
    };
    this.#fillList();
    if (this.#items.length) this.box.append(make("strong", this.#words.tasks), this.#list);
    if (playground) this.box.append(this.#linkToPresent(), " ");
    this.box.append(this.#forget);
  }

  /** With the ticks of earlier visits. */
  #fillList() {
    this.#done = 0;
    this.#forget.hidden = true;
    this.#items = this.#cluster.tasks().map((task) => {
      const [item, proof] = [this.#item(task), loadProof(task.key)];
      if (proof) this.#tick(item, { ...task, ...proof });
      return item;
    });
    this.#list.replaceChildren(...this.#items);
  }

  /** Ticks off what is done. Returns a notice if there is something new. */
  update() {
    if (this.#done === this.#cluster.done()) return undefined;
    this.#done = this.#cluster.done();
    const titles = [];
    for (const [index, task] of this.#cluster.tasks().entries()) {
      const item = this.#items[index];
      if (task.reason === null || item.className === "done") continue;
      this.#tick(item, task);
      storeProof(task.key, { reason: task.reason, link: task.link });
      titles.push(task.title);
    }
    const ticks = this.#list.querySelectorAll(".done").length;
    return titles.length > 0 ? `✓ ${ticks}/${this.#items.length} ${titles.join(" ")}` : undefined;
  }

  /** @param {import("./types.js").Task} task */
  #item({ title, hint }) {
    const item = make("li", title);
    if (!hint) return item;
    const text = Object.assign(make("small", hint), { hidden: true });
    const button = Object.assign(make("button", this.#words.hint), { ariaExpanded: "false" });
    button.onclick = () => {
      text.hidden = !text.hidden;
      button.ariaExpanded = String(!text.hidden);
    };
    item.append(" ", button, text);
    return item;
  }

  /**
   * @param {HTMLElement} item
   * @param {import("./types.js").Task} task
   */
  #tick(item, { title, reason, link: fragment }) {
    const tick = Object.assign(make("i", "✓"), { role: "img", ariaLabel: this.#words.done });
    const proof = make("small", reason?.replaceAll("`", "") ?? "");
    if (this.#playground && fragment) {
      const address = `${this.#playground}${fragment}`;
      proof.append(" ", link(this.#words.open_run, address + this.#looksInLink()));
      if (navigator.clipboard && !SECRET.test(address)) proof.append(" · ", this.#copyButton(address));
    }
    this.#forget.hidden = false;
    item.className = "done";
    item.replaceChildren(tick, title, proof);
  }

  /** @param {string} address */
  #copyButton(address) {
    const button = make("button", this.#words.copy);
    // Where the page may not write to the clipboard, the link beside the button still works.
    button.onclick = () =>
      navigator.clipboard.writeText(address).then(
        () => (button.textContent = this.#words.copied),
        () => (button.disabled = true),
      );
    button.onblur = () => (button.textContent = this.#words.copy);
    return button;
  }

  /** The run goes on, so the address is made when the reader reaches for it. */
  #linkToPresent() {
    const open = link(this.#words.open, "");
    const renew = () => void (open.href = `${this.#playground}${this.#cluster.link() ?? ""}${this.#looksInLink()}&charts=editor`);
    for (const type of ["focus", "pointerenter", "click", "auxclick", "contextmenu"]) open.addEventListener(type, renew);
    renew();
    return open;
  }
}
