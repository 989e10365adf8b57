// Runs in each document of `cargo xtask serve`. It reloads the page after a change, and says when that waits for the build.
{
  /** @type {Record<string, string[]>} Before the first page, and after it. */
  const WORDS = {
    en: [
      "Highwater is being built. The first time takes minutes, and the page then opens by itself.",
      "This part of Highwater is still being built. It loads by itself when it is ready.",
    ],
    hans: ["正在构建 Highwater。首次构建需要几分钟，完成后页面会自动打开。", "Highwater 的这一部分仍在构建，完成后会自动加载。"],
    hant: ["正在建置 Highwater。首次建置需要幾分鐘，完成後頁面會自動開啟。", "Highwater 的這一部分仍在建置，完成後會自動載入。"],
  };
  const LOOK = `position:fixed;z-index:100;inset:auto 12px 64px;max-width:560px;margin:auto;padding:12px 16px;border:1px solid #888;border-radius:8px;
background:Canvas;color:CanvasText;font:14px/20px system-ui,sans-serif;pointer-events:none`;

  const own = Number(document.currentScript?.dataset.build);
  const [notice, sentence, detail] = ["div", "div", "small"].map((tag) => document.createElement(tag));
  const bar = document.createElement("progress");
  notice.style.cssText = LOOK;
  notice.dataset.testid = "being-built";
  sentence.role = "status";
  bar.style.cssText = "display:block;width:100%;margin:6px 0";
  notice.append(sentence, bar, detail);

  new EventSource("changes").onmessage = ({ data }) => {
    /** @type {import("./site.mjs").State} */
    const { build, waiting } = JSON.parse(data);
    if (build && build !== own) return location.reload();
    if (!waiting) return notice.remove();
    const tag = document.documentElement.lang || navigator.language;
    const words = WORDS[!/^zh/i.test(tag) ? "en" : /hant|-(tw|hk|mo)/i.test(tag) ? "hant" : "hans"][build ? 1 : 0];
    if (sentence.textContent !== words) sentence.textContent = bar.ariaLabel = words;
    if (waiting.share === undefined) bar.removeAttribute("value");
    else bar.value = waiting.share;
    detail.textContent = waiting.line;
    if (!notice.isConnected) document.body.append(notice);
  };
}
