// A small static server on loopback, for development, the build and the tests.
// It puts the page under a sub-path, as documentation sites do.
import { once } from "node:events";
import { createServer } from "node:http";
import { readFile } from "node:fs/promises";
import { extname, join, normalize } from "node:path";

/** The path of the page on its host. */
export const BASE = "/docs/any/path/";
/** @type {Record<string, string>} */
const TYPES = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".json": "application/json",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
};

/**
 * Serves `root` below `base`, by default on any free port. Returns the page's `url`, `put` to add
 * documents, and `close`.
 * @param {string} root
 * @param {object} [options]
 * @param {number} [options.port]
 * @param {string} [options.base]
 * @param {string} [options.cache] What browsers are told about storing the files.
 * @param {(name: string, response: import("node:http").ServerResponse) => Promise<boolean>} [options.intercept] Gets each
 * request first, and says whether it has taken it.
 */
export async function serve(root, { port = 0, base = BASE, cache = "no-store", intercept } = {}) {
  /** @type {Map<string, { body: string | Buffer, type: string, headers?: Record<string, string> }>} */
  const extra = new Map();

  /** @param {string} name */
  async function find(name) {
    if (extra.has(name)) return extra.get(name);
    // `normalize` of an absolute path cannot climb above its root.
    const body = await readFile(join(root, normalize(`/${name}`)));
    return { body, type: TYPES[extname(name)] ?? "application/octet-stream", headers: {} };
  }

  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url ?? "/", "http://localhost").pathname);
    if (!path.startsWith(base)) return response.writeHead(404).end();
    const name = path.slice(base.length).replace(/(^|\/)$/, "$1index.html");
    if (await intercept?.(name, response)) return;
    const found = await find(name).catch(() => null);
    if (!found) return response.writeHead(404).end();
    response.writeHead(200, {
      "content-type": found.type,
      "cache-control": cache,
      // A frame without an origin of its own (`sandbox="allow-scripts"`) asks for modules as any
      // stranger would.
      "access-control-allow-origin": "*",
      ...found.headers,
    });
    response.end(found.body);
  });
  server.listen(port, "127.0.0.1");
  await once(server, "listening");
  const address = /** @type {import("node:net").AddressInfo} */ (server.address());
  const url = `http://127.0.0.1:${address.port}${base}`;
  return {
    root,
    url,
    /**
     * @param {string} name
     * @param {string | Buffer} body
     */
    put(name, body, type = "text/html", headers = {}) {
      extra.set(name, { body, type, headers });
      return url + name;
    },
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
