// Runs the fixtures of `examples` as an IDE does: without a wrapper, and with the tool on the path.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { TOOL } from "./cluster.mjs";
import { examples, python } from "./install.mjs";

/** The sample tests succeed here too, so only their fixtures can fail them. */
const UNREACHED = `cluster default.replication.factor=3 broker.session.timeout.ms=3s broker.heartbeat.interval.ms=500ms
at 1h crash broker 1
`;

const fixture = (command, cwd) => async (bench) => {
  const [pid, report, script] = ["pid", "report.json", "faults.hw"].map((name) => join(bench.folder, name));
  bench.env.PATH = bench.folder + delimiter + bench.env.PATH;
  const test = async (more) => {
    const tool = `#!/bin/sh\necho $$ > '${pid}'\nexec '${TOOL}' "$@" ${more}\n`;
    writeFileSync(join(bench.folder, "highwater"), tool, { mode: 0o755 });
    const child = bench.start(command, { cwd });
    const status = await child.ended;
    assert.throws(() => process.kill(Number(readFileSync(pid, "utf8")), 0), { code: "ESRCH" }, child.out);
    return { status, out: child.out };
  };

  const healthy = await test(`--report '${report}'`);
  assert.equal(healthy.status, 0, healthy.out);
  const { result, acknowledged, actions } = JSON.parse(readFileSync(report, "utf8"));
  assert.deepEqual([result, acknowledged, actions.length], ["passed", 2, 1]);

  for (const [text, reason] of [[UNREACHED, /never happened/], ["at 1s crash broker 9\n", /no broker/]]) {
    writeFileSync(script, text);
    const { status, out } = await test(`'${script}'`);
    assert.equal(status, 1, out);
    assert.match(out, reason);
  }
};

export const fixtures = {
  "example pytest": () => fixture([...python(), "-m", "pytest"], examples()),
  "example junit": () => fixture(["mvn", "-q", "-B", "test"], examples()),
  "example go": () => fixture(["go", "test", "-count=1"], examples()),
};
