// The command line tool, for tests that compare the page with it.
import { execFile, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";

const root = join(import.meta.dirname, "..");
const TOOL = process.env.HIGHWATER_TOOL ?? join(root, "target/debug/highwater");

/** Starts `highwater open`. Gives the page's address, and `end`. */
export async function serveFile(file) {
  const args = ["open", "--no-browser", file];
  const child = spawn(TOOL, args, { cwd: root, stdio: ["ignore", "pipe", "inherit"] });
  for await (const url of createInterface(child.stdout)) return { url, end: () => child.kill() };
  throw new Error("`highwater open` printed no address");
}

/**
 * Runs `highwater` with `args`, `input` on its standard input. Gives `{ status, stdout, stderr }`.
 */
export function highwater(args, input = "") {
  const options = { cwd: root, maxBuffer: 1 << 26 };
  return new Promise((resolve, reject) => {
    const child = execFile(TOOL, args, options, (error, stdout, stderr) => {
      // An exit status is a result; not being able to start is not.
      if (error && typeof error.code !== "number") reject(error);
      else resolve({ status: error?.code ?? 0, stdout, stderr });
    });
    child.stdin.end(input);
  });
}
