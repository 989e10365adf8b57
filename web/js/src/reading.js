// Runs the readers (web/readers). In a worker it starts by itself; a page that can't have one calls `start`.

/**
 * @typedef {object} Question
 * @property {File[]} files A file of a folder has its path as its name.
 * @property {string} lang
 * @property {string} texts The file of that language.
 * @property {boolean} checks Whether a script is to be checked instead of opened.
 * @property {string} [search] A text to look up, instead of reading the files.
 * @typedef {Question | Uint8Array | [file: string, line: number] | "stop"} Message Bytes are requests about the charts of logs.
 * @typedef {Uint8Array | number | null} Reply The bytes of a `Heard`, the share of the logs that is read, or a failure.
 * @typedef {{ open: (name: string) => void, push: (bytes: Uint8Array) => boolean }} Logs
 */

/** One byte more than the readers take, so that they refuse a larger file without its being read whole. */
const BYTES_MAX = 100_000_001;
/** Logs are read in pieces of this size, and the first piece says whether a file is one. */
const PIECE = 4_000_000;
const START = 256_000;

/**
 * @param {Blob} file
 * @param {number} from
 * @param {number} length
 */
const bytes = async (file, from, length) => new Uint8Array(await file.slice(from, from + length).arrayBuffer());

/** @param {File[]} files */
const size = (files) => files.reduce((sum, file) => sum + file.size, 0);

/** @param {string} name */
const beside = (name) => import.meta.url.replace("reading.js", name);

/**
 * @param {Logs} logs
 * @param {File[]} files
 * @param {(share: number) => boolean} goesOn
 */
async function stream(logs, files, goesOn) {
  const all = size(files);
  let done = 0;
  for (const file of files) {
    logs.open(file.name);
    for (let from = 0; from < file.size; from += PIECE) {
      const piece = await bytes(file, from, PIECE);
      if (!logs.push(piece) || !goesOn((done += piece.length) / all)) return;
    }
  }
}

/**
 * Starts the readers, which pass their replies to `send`. The result takes the page's messages.
 * @param {(reply: Reply) => void} send
 */
export function start(send) {
  const loading = import(beside("readers.js")).then(async (readers) => (await readers.default({ module_or_path: beside("readers_bg.wasm") }), readers));
  // A failure is the reply to the first message, which can come later.
  loading.catch(() => {});
  /** @type {{ hear: (bytes: Uint8Array) => Uint8Array, free: () => void } | undefined} */
  let reading;
  /** @type {File[]} */
  let files = [];
  let isStopped = false;

  /** @param {Question} question */
  async function read({ files: brought, lang, texts, checks, search }) {
    const readers = await loading;
    readers.load(lang, texts);
    const other = readers.missingLanguage(search ?? (await brought.at(-1)?.slice(0, START).text()) ?? "", lang);
    if (other) {
      // Without the file, the examples' titles stay in the page's language.
      await fetch(beside(`readers-${other}.txt`))
        .then(async (response) => readers.load(other, await response.text()))
        .catch(() => {});
    }
    reading?.free();
    const own = (reading = new readers.Reading(lang));
    if (search !== undefined) return own.ofText(search);
    files = brought.filter(({ name }) => readers.isWanted(name));
    // A folder's Java libraries are searched only beside other logs.
    const plain = files.filter(({ name }) => !/\/.*\.jar$/.test(name));
    let hasLogs = false;
    for (const file of plain) hasLogs ||= readers.isLog(file.name, await bytes(file, 0, START));
    if (hasLogs) {
      const logs = readers.Logs.all();
      await stream(logs, files, (share) => (isStopped || send(share), !isStopped));
      // A quiet log can still have settings, if it isn't too large to be read whole.
      if (own.takeLogs(logs) || size(plain) > BYTES_MAX) return own.ofLogs();
    }
    const contents = await Promise.all(plain.map((file) => bytes(file, 0, BYTES_MAX)));
    return own.ofFiles(plain.map(({ name }) => name), contents, checks);
  }

  /** @param {[string, number]} place A file of an archive has the archive's name before its own. */
  async function quote([name, line]) {
    const logs = (await loading).Logs.quoting(name, line);
    await stream(logs, files.filter((file) => `${name}/`.startsWith(`${file.name}/`)).slice(0, 1), () => !isStopped);
    return logs.quote();
  }

  /** @param {Exclude<Message, "stop">} message */
  const answer = async (message) => (message instanceof Uint8Array ? reading?.hear(message) : Array.isArray(message) ? quote(message) : read(message));
  /** @param {Reply} reply */
  const reply = (reply) => isStopped || send(reply);
  /** @param {Message} message */
  return (message) => (message === "stop" ? (isStopped = true) : answer(message).then(reply, () => reply(null)));
}

if (typeof document === "undefined") {
  const take = start((reply) => postMessage(reply));
  onmessage = ({ data }) => take(data);
}
