// `highwater open` puts this before the page, which reaches its file through `highwaterFile`
// (web/src/browser/file.rs).
{
  /** Between two looks at the file, and until the tool counts as not answering, in milliseconds. */
  const [PAUSE, PATIENCE] = [1000, 15_000];
  const opened = OPENED;

  const file = {
    page: crypto.getRandomValues(new Uint32Array(1))[0],
    name: opened.name,
    /** The script as the page has it. */
    text: opened.text,
    /** The page sets this. It hears "saved", "failed", "copied" to another name, or "changed" by another program. */
    tell() {},
    keep(text) {
      file.text = text;
      if (offered !== undefined && text !== offered) {
        offered = undefined;
        // The two texts have crossed, so the page may show the other program's by now.
        queueMicrotask(() => file.tell("changed"));
      }
      inTurn(save);
    },
  };
  window.highwaterFile = file;

  /** Where the tool takes the file. */
  let { address } = opened;
  /** The text of the file that the reader's script was made from. */
  let base = opened.text;
  /** What another program has written, until the editor is seen to show it. */
  let offered;
  /** The last text that was sent, and the number of that request. */
  let sent = { sequence: 0 };
  /** Whether the tool has stopped answering. */
  let isGone = false;

  /** Notes for a reload which text the page's address goes with. Returns whether that was noted before. */
  function note(text) {
    const digest = String([...text].reduce((sum, c) => (Math.imul(sum, 31) + c.codePointAt(0)) | 0, text.length));
    try {
      const before = sessionStorage.getItem("highwater.file");
      sessionStorage.setItem("highwater.file", digest);
      return before === digest;
    } catch {
      return false;
    }
  }

  // The page's address has the script too, but not what another program has written since.
  if (!note(base)) history.replaceState(null, "", location.pathname + location.search);

  // One request at a time: each must know what the one before it left in the file.
  let last = Promise.resolve();
  const inTurn = (act) => (last = last.then(act, act));
  const ask = (options) => fetch(address, { ...options, signal: AbortSignal.timeout(PATIENCE) });

  // The page doesn't show another program's text if the reader has typed meanwhile. Their script
  // then still comes from the old text, and saving it makes a copy.
  function settle() {
    if (offered === undefined || document.querySelector(".editor textarea")?.value !== offered) return;
    note((base = offered));
    offered = undefined;
  }
  for (const type of ["beforeinput", "keydown", "pointerdown", "click", "change", "input", "paste", "drop"]) {
    addEventListener(type, settle, true);
  }

  const isUnsaved = () => file.text !== base && file.text !== offered;
  const request = (sequence) =>
    JSON.stringify({ lang: document.documentElement.lang, page: file.page, sequence, base, text: file.text });
  /** Browsers finish requests after the page has gone, up to 64 kB for all of them together. */
  const outlivesPage = (body) => new Blob([body]).size < 30_000;

  // There is no time to wait for other requests when the page goes.
  function leave() {
    dispatchEvent(new Event("highwater-keep"));
    const isOnItsWay = sent.isOpen && sent.text === file.text;
    if (isGone && isUnsaved()) file.tell("failed");
    else if (!isOnItsWay) save();
  }
  addEventListener("pagehide", leave);
  addEventListener("visibilitychange", () => document.hidden && leave());
  addEventListener("beforeunload", (event) => {
    leave();
    if (isUnsaved() && (isGone || !outlivesPage(request(0)))) event.preventDefault();
  });

  async function save() {
    const wanted = file.text;
    // A reader who undoes what is still on its way needs the old text saved again.
    if (!isUnsaved() && !(sent.isOpen && sent.text !== wanted)) return sent.isOpen || file.tell("saved");
    const own = (sent = { sequence: sent.sequence + 1, text: wanted, isOpen: true });
    const body = request(own.sequence);
    // If saving fails, a reload shows what the file has.
    note(wanted);
    const answer = await ask({ method: "PUT", body, keepalive: outlivesPage(body) }).catch(() => {});
    const saved = answer?.ok && (await answer.json().catch(() => {}));
    own.isOpen = !answer;
    if (saved?.message) {
      ({ address, name: file.name } = saved);
      file.tell("copied");
      say(saved.message);
    }
    if (own !== sent) return;
    if (saved) base = wanted;
    file.tell(saved ? "saved" : "failed");
    if (saved && isGone) watch();
  }

  /** Shows a sentence until the reader has read it. */
  function say(sentence) {
    const notes = document.createElement("div");
    notes.className = "notes";
    notes.role = "alert";
    notes.innerHTML = '<div class="note" data-testid="file-note"><span></span><button>OK</button></div>';
    notes.querySelector("span").textContent = sentence;
    notes.querySelector("button").onclick = () => notes.remove();
    // The page's own notes lie over it, such as that the file isn't saved.
    document.body.prepend(notes);
  }

  /** Shows what another program has written into the file. */
  async function look() {
    settle();
    if (document.hidden || isUnsaved()) return;
    const { sequence } = sent;
    const answer = await ask();
    // Another call of the tool has taken the port.
    if (answer.status === 404) throw new Error("the tool is gone");
    const now = await answer.text();
    // A program that writes a file may empty it first.
    if (!answer.ok || !now || now === file.text || isUnsaved() || sequence !== sent.sequence) return;
    file.text = offered = now;
    file.tell("changed");
  }

  async function watch() {
    isGone = false;
    await inTurn(look).catch((error) => (isGone = error.name !== "TimeoutError"));
    if (!isGone) setTimeout(watch, PAUSE);
  }
  addEventListener("load", watch);
}
