// Keeps the last result of each slow step of the build, so that the step runs only when its input has changed.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";

const CACHE = join(import.meta.dirname, "../../target/page-cache");

/**
 * Resolves to a folder with what `make` has written for these inputs.
 * @param {string} place A path for the step's results. A new result replaces the last one there.
 * @param {(string | Buffer)[]} inputs All that the result depends on.
 * @param {(folder: string) => Promise<unknown>} make
 */
export async function cached(place, inputs, make) {
  const hash = createHash("sha256");
  for (const input of inputs) hash.update(input);
  const folder = join(CACHE, place, hash.digest("hex"));
  if (!existsSync(folder)) {
    rmSync(join(CACHE, place), { recursive: true, force: true });
    // An interrupted build must not leave half a result.
    mkdirSync(`${folder}.new`, { recursive: true });
    await make(`${folder}.new`);
    renameSync(`${folder}.new`, folder);
  }
  return folder;
}
