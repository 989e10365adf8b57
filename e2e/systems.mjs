// Starts one `cluster` and one `test`, in the ways that differ between operating systems:
//   node e2e/systems.mjs TOOL
// The service is behind `npm`, which is a batch file on Windows, and a kill must reach it there.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const TOOL = resolve(process.argv[2]);
const SERVICES = join(import.meta.dirname, "clients/services");
/** Its quotes must reach the shell as they are. */
const RESULTS = `node -e "process.stdout.write(fs.readFileSync(process.env.HIGHWATER_DIR + '/db'))"`;
const folder = mkdtempSync(join(tmpdir(), "highwater-systems-"));

/**
 * Runs a command of the tool on a correct service, and gives its report.
 * @param {string[]} command
 * @param {string} service
 */
function passes(command, service) {
  const scripts = { start: `node "${join(SERVICES, service)}" --fixed` };
  writeFileSync(join(folder, "package.json"), JSON.stringify({ private: true, scripts }));
  const args = [...command, "--report", "report.json", "--", "npm", "start"];
  const env = { ...process.env, npm_config_update_notifier: "false" };
  const { status, error } = spawnSync(TOOL, args, { cwd: folder, env, stdio: "inherit", timeout: 600_000 });
  assert.ifError(error);
  assert.equal(status, 0, `highwater ${command[0]}`);
  return JSON.parse(readFileSync(join(folder, "report.json"), "utf8"));
}

assert.equal(passes(["cluster"], "acks_one.mjs").result, "passed");
const flags = ["--input", `orders=${join(SERVICES, "order.json")}`, "--results", RESULTS, "--out", "out"];
const scenarios = process.platform === "win32" ? "kill-after-commit" : "kill-after-commit,evicted";
assert.equal(passes(["test", ...flags, "--only", scenarios], "stops_for_good.mjs").result, "passed");
rmSync(folder, { recursive: true });
