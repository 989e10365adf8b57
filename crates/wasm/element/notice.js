// The line in a figure that doesn't run yet, or can't, and the one about attributes that it ignores.
import { unreadable } from "./attributes.js";
import { troubleOf, warnOnce } from "./engine.js";
import { hasPicture, make } from "./markup.js";
import { languageOf } from "./surroundings.js";

/** @type {Record<string, Record<import("./engine.js").Trouble | "loading" | "other" | "unprinted", string>>} */
const LINES = {
  en: {
    loading: "Loading the figure…",
    download: "This figure didn't load: a file is missing or the connection failed. Reload the page to try again.",
    policy: "This figure can't run: the page's security policy blocks WebAssembly.",
    browser: "This figure can't run: your browser has no WebAssembly.",
    other: "This figure can't run. The browser's console has the cause.",
    unprinted: "This figure hadn't run when the page was printed.",
  },
  hans: {
    loading: "正在加载插图…",
    download: "插图加载失败：缺少文件或网络连接中断。请刷新页面重试。",
    policy: "插图无法运行：网页的安全策略禁止了 WebAssembly。",
    browser: "插图无法运行：浏览器不支持 WebAssembly。",
    other: "插图无法运行，原因见浏览器的控制台。",
    unprinted: "打印时这张插图还没有运行。",
  },
  hant: {
    loading: "正在載入插圖…",
    download: "插圖載入失敗：缺少檔案或網路連線中斷。請重新整理頁面再試一次。",
    policy: "插圖無法執行：網頁的安全政策封鎖了 WebAssembly。",
    browser: "插圖無法執行：瀏覽器不支援 WebAssembly。",
    other: "插圖無法執行，原因請見瀏覽器的主控台。",
    unprinted: "列印時這張插圖還沒有執行。",
  },
};

// While a figure loads, its line takes no room where the picture or the kept room already sets the height.
export const NOTICE_STYLE = `
#notice,#unprinted,#ignored{margin:.5em 0;padding:6px 12px;border:1px solid #8886;border-radius:8px;font-size:14px;line-height:20px}
#notice.over,.expects~#notice{position:absolute;right:0;bottom:0;margin:0}
#notice.over{padding:2px 8px;background:Canvas;color:CanvasText}
.expects~#notice.alone{inset:0;display:grid;place-items:center;pointer-events:none}
#unprinted{display:none}
#ignored{white-space:pre-line;overflow-wrap:anywhere}
@media print{
#notice:not([role]){display:none!important}
#notice:not([role])+#unprinted{display:block}
}`;

export class Notice {
  #line = Object.assign(make("p", ""), { id: "notice", hidden: true });
  #unprinted = Object.assign(make("p", ""), { id: "unprinted", hidden: true });
  #ignored = Object.assign(make("p", ""), { id: "ignored", hidden: true });
  #figure;

  /**
   * @param {Element} figure
   * @param {Element} slot The figure's script and picture, which the line follows.
   */
  constructor(figure, slot) {
    this.#figure = figure;
    slot.after(this.#line, this.#unprinted, this.#ignored);
  }

  /**
   * For a figure that hasn't run.
   * @param {boolean} isLoading
   */
  expect(isLoading) {
    const isPictured = hasPicture(this.#figure);
    const waits = this.#figure.matches('[loading="click"]');
    // Beside a picture, the line is there only during the download. A figure that waits has its button.
    this.#say(waits || (isPictured && !isLoading) ? "" : this.#lines.loading, null);
    this.#line.classList.toggle("over", isPictured);
    this.#line.classList.toggle("alone", !isPictured && !this.#figure.querySelector("pre:not([hidden])"));
    this.#unprinted.textContent = this.#lines.unprinted;
    this.#unprinted.hidden = isPictured;
  }

  /** @param {unknown} error Not one in the script: the figure shows those itself. */
  fail(error) {
    const trouble = troubleOf(error);
    if (!trouble) warnOnce(`can't run: ${error}`);
    this.#say(this.#lines[trouble ?? "other"], "status");
  }

  /**
   * For a figure that has run. Only what is wrong with its attributes is left to say.
   * @param {Parameters<typeof unreadable>[1]} lineAbout
   */
  clear(lineAbout) {
    this.#say("", null);
    this.#unprinted.hidden = true;
    const root = this.#figure.getRootNode();
    // The figure around a pane has the same attributes.
    const isPane = root instanceof ShadowRoot && root.host.matches("high-water");
    const lines = isPane ? [] : unreadable(this.#figure, lineAbout);
    lines.forEach(warnOnce);
    Object.assign(this.#ignored, { textContent: lines.join("\n"), hidden: lines.length === 0 });
  }

  get #lines() {
    return LINES[languageOf(this.#figure.closest("[lang]")?.getAttribute("lang") ?? "")];
  }

  /**
   * @param {string} textContent
   * @param {string | null} role
   */
  #say(textContent, role) {
    Object.assign(this.#line, { role, textContent, hidden: !textContent, className: "" });
  }
}
