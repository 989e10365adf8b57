// A small static server on loopback. It puts the page under a sub-path, as documentation sites do.
import { once } from "node:events";
import { createServer } from "node:http";
import { readFile } from "node:fs/promises";
import { extname, join, normalize } from "node:path";

/** The path of the page on its host. */
export const BASE = "/docs/any/path/";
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
 * documents, `changed` to notify pages that listen to `changes`, and `close`. `cache` is what browsers
 * are told about storing the files.
 */
export async function serve(root, { port = 0, base = BASE, cache = "no-store" } = {}) {
  const extra = new Map();
  const listeners = new Set();

  async function find(path) {
    if (!path.startsWith(base)) return null;
    const name = path.slice(base.length).replace(/(^|\/)$/, "$1index.html");
    if (extra.has(name)) return extra.get(name);
    // `normalize` of an absolute path cannot climb above its root.
    const body = await readFile(join(root, normalize(`/${name}`)));
    return { body, type: TYPES[extname(name)] ?? "application/octet-stream" };
  }

  const server = createServer(async (request, response) => {
    const path = decodeURIComponent(new URL(request.url, "http://localhost").pathname);
    if (path === `${base}changes`) {
      response.writeHead(200, { "content-type": "text/event-stream" }).flushHeaders();
      listeners.add(response);
      return response.on("close", () => listeners.delete(response));
    }
    const found = await find(path).catch(() => null);
    if (found === null) return response.writeHead(404).end();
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
  const url = `http://127.0.0.1:${server.address().port}${base}`;
  return {
    root,
    url,
    put(name, body, type = "text/html", headers = {}) {
      extra.set(name, { body, type, headers });
      return url + name;
    },
    changed() {
      for (const listener of listeners) listener.write("data:\n\n");
    },
    close() {
      server.close();
      server.closeAllConnections();
    },
  };
}
