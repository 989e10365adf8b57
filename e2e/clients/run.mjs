// Tests `highwater cluster` with other people's clients; see README.md.
//   node e2e/clients/run.mjs [--jobs N] [FILTER...]
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { cases } from "./cases.mjs";
import { Bench } from "./cluster.mjs";
import { firstRecord } from "./first-record.mjs";
import { fixtures } from "./fixtures.mjs";
import { memory } from "./memory.mjs";
import { catalogue, services } from "./services.mjs";
import { speed } from "./speed.mjs";

const { values, positionals: filters } = parseArgs({ allowPositionals: true, options: { jobs: { type: "string", default: "5" } } });
const [benches, counts] = [new Set(), { passed: 0, failed: 0 }];
process.on("exit", () => benches.forEach((bench) => bench.close()));
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));

const indented = (text) => text.trimEnd().replaceAll("\n", "\n    ");

async function run(name, test) {
  const [bench, start] = [new Bench(), Date.now()];
  const title = () => `${name} (${Math.round((Date.now() - start) / 1000)} s)`;
  const minutes = /^(upstream|speed|memory|services|catalogue)/.test(name) ? 10 : 3;
  const tooLate = sleep(60_000 * minutes).then(() => Promise.reject(new Error(`not done after ${minutes} minutes`)));
  benches.add(bench);
  try {
    const remark = await Promise.race([test(bench), tooLate]);
    console.log(`ok     ${title()}${remark ? `: ${indented(remark)}` : ""}`);
    counts.passed++;
  } catch (error) {
    const said = bench.children.filter(({ err }) => err).map(({ err }) => err.trimEnd().split("\n").slice(-40).join("\n"));
    console.log(`FAILED ${title()}: ${indented([error.message, ...said].join("\n--- standard error\n"))}`);
    counts.failed++;
  }
  bench.close();
  benches.delete(bench);
}

// Everything is installed first, so that no build takes the time of a running case.
const queue = Object.entries({ ...cases, ...fixtures, ...services })
  .filter(([name]) => filters.length === 0 || filters.some((filter) => name.includes(filter)))
  .map(([name, install]) => [name, install()]);
await Promise.all(Array.from({ length: Number(values.jobs) }, async () => {
  while (queue.length > 0) await run(...queue.shift());
}));
if (filters.includes("first-record")) await run("first-record", firstRecord());
if (filters.includes("catalogue")) await run("catalogue", catalogue());
if (filters.includes("speed")) await run("speed", speed());
for (const [name, install] of Object.entries(memory)) {
  if (filters.includes("memory") || filters.includes(name)) await run(name, install());
}

const status = counts.failed > 0 || counts.passed === 0 ? 1 : 0;
process.stdout.write(`${counts.passed} passed, ${counts.failed} failed\n`, () => process.exit(status));
