// `highwater test` on services with one bug each, and on their correct twins; see README.md.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { TOOL } from "./cluster.mjs";
import { here, python } from "./install.mjs";

const RELAY = ["--input", `orders=${here("services/order.json")}`];
const RESULTS = [...RELAY, "--results", 'cat "$HIGHWATER_DIR/db"'];
const SINK = [...RESULTS, "--skip", "dependency-down"];
const DATABASE = [...RESULTS, "--break", 'touch "$HIGHWATER_DIR/down"', "--mend", 'rm "$HIGHWATER_DIR/down"'];
const HTTP = ["--send", 'curl -fsS -X POST "http://127.0.0.1:$(cat "$HIGHWATER_DIR/port")/{id}"'];
/** With 2.16.2, a correct transactional program can hang (librdkafka #5511). */
const STEADY = "confluent-kafka==2.8.2";

/** Each service's flags, and a scenario that must show its bug. */
const SERVICES = {
  "ignored_errors.py": [[], "lost", "outage"],
  "acks_one.mjs": [[], "lost", "leader-cut"],
  "no_idempotence.py": [["--once"], "repeated", "lost-answer"],
  "one_address.py": [SINK, "stalled", "cold-start"],
  "commit_first.py": [SINK, "lost", "kill-after-commit"],
  "latest.py": [SINK, "lost", "kill-before-commit"],
  "stops_for_good.mjs": [SINK, "stalled", "outage"],
  "commit_before_ack.py": [RELAY, "lost", "kill-unsent"],
  "offsets_outside.py": [[...RELAY, "--once"], "repeated", "evicted", STEADY],
  "no_rewind.py": [[...RELAY, "--once"], "lost", "writes-refused", STEADY],
  "relay_acks_one.py": [RELAY, "lost", "leader-cut"],
  "responds_first.py": [HTTP, "lost", "kill-unsent"],
  "no_group.py": [SINK, "lost", "deployment"],
  "poison.py": [SINK, "stalled", "malformed"],
  "seeks_back.py": [SINK, "stalled", "malformed"],
  "drops_batch.py": [SINK, "lost", "malformed"],
  "swallows.py": [DATABASE, "lost", "dependency-down"],
  "retry_topic.py": [DATABASE, "lost", "dependency-down"],
  "slow_batch.py": [SINK, "stalled", "deployment"],
  "leaves_batch.py": [SINK, "lost", "deployment"],
  "threads.py": [SINK, "lost", "backlog-kill"],
  "same_sequence.mjs": [[], "lost", "lost-answer"],
};

/** What the finding in that scenario must give as its cause. */
const CAUSES = {
  "acks_one.mjs": /acks=1/,
  "one_address.py": /never connected to a broker that is up/,
  "commit_first.py": /came before the output/,
  "latest.py": /had no committed offset/,
  "commit_before_ack.py": /before the output was acknowledged/,
  "no_rewind.py": /committed past the record/,
  "responds_first.py": /no write with this id was acknowledged/,
  "poison.py": /never got past the malformed record/,
  "seeks_back.py": /That blocks this partition\./,
  "drops_batch.py": /in one fetch with a malformed one/,
  "swallows.py": /while its dependency was down/,
  "retry_topic.py": /last retry in orders-retry/,
  "slow_batch.py": /left its group/,
  "leaves_batch.py": /after SIGTERM/,
  "threads.py": /went backwards/,
  "same_sequence.mjs": /reused sequence number/,
  "no_group.py": /has no consumer group/,
};

const command = (file, client) => [...(file.endsWith(".py") ? python(client) : [process.execPath]), here("services", file)];

/** Gives the report of a test that ends with this status. */
async function test(bench, status, flags, program) {
  const report = join(bench.folder, `${bench.children.length}.json`);
  const child = bench.start([TOOL, "test", "--report", report, "--out", bench.folder, ...flags, "--", ...program]);
  assert.equal(await child.ended, status, child.out);
  return JSON.parse(readFileSync(report, "utf8"));
}

function pair(file, choice) {
  const [flags, kind, scenario, client] = SERVICES[file];
  const [program, all] = [command(file, client), [...flags, ...choice]];
  return async (bench) => {
    const [bug] = await Promise.all([test(bench, 1, all, program), test(bench, 0, all, [...program, "--fixed"])]);
    const found = bug.findings.map((it) => `${it.kind} in ${it.scenario}`);
    assert.ok(found.includes(`${kind} in ${scenario}`), found.join(", "));
    assert.match(bug.findings[found.indexOf(`${kind} in ${scenario}`)].usual_cause, CAUSES[file] ?? /^/);
    return found.join(", ");
  };
}

/** The manual's example loses orders, and passes with the lines of the manual. */
function manual() {
  const [program, example] = [python(), readFileSync(here("examples/billing.py"), "utf8")];
  return async (bench) => {
    const fixed = join(bench.folder, "billing.py");
    writeFileSync(fixed, example.replace(/^( *)(producer\.produce.*)\)$/m, "$1$2, on_delivery=lambda error, _: error and os._exit(1))\n$1producer.flush()"));
    const flags = [...RELAY, "--jobs", "10"];
    const [bug] = await Promise.all([test(bench, 1, flags, [...program, here("examples/billing.py")]), test(bench, 0, flags, [...program, fixed])]);
    for (const name of ["kill-unsent", "writes-fail"]) assert.ok(bug.findings.some((it) => it.scenario === name && it.kind === "lost"), name);
  };
}

function alone(file, status, words, ...flags) {
  const program = command(file);
  return async (bench) => {
    const report = await test(bench, status, [...RELAY, "--jobs", "10", ...flags], program);
    assert.match(report.verdict.join("\n"), words);
  };
}

/** Without its topic it is told the name, and with it it passes. */
function needsTopic() {
  const program = command("needs_topic.py");
  return async (bench) => {
    const script = join(bench.folder, "topics.hw");
    writeFileSync(script, "topic invoices\n");
    const [report] = await Promise.all([test(bench, 2, RELAY, program), test(bench, 0, [script, ...RELAY, "--only", "deployment"], program)]);
    assert.match(report.verdict[0], /topics that didn't exist: invoices/);
  };
}

/** `--send` writes to Kafka itself, which is no result of a program that does nothing. */
function sendsToKafka() {
  const [send, relay] = [command("send.py"), [...command("commit_before_ack.py"), "--fixed"]];
  const flags = ["--send", `${send.map((word) => `'${word}'`).join(" ")} {id}`, "--only", "deployment,backlog-kill"];
  return async (bench) => {
    await Promise.all([test(bench, 2, [...flags, "--wait", "10s"], ["sleep", "1000"]), test(bench, 0, flags, relay)]);
  };
}

export const services = {
  "kafkajs-service": () => pair("acks_one.mjs", ["--only", "leader-cut"]),
  ...Object.fromEntries(Object.keys(SERVICES).map((file) => [`services-${file.split(".")[0]}`, () => pair(file, ["--jobs", "10"])])),
  "services-filters": () => alone("filters.py", 0, /gave no result even without a fault/, "--filters"),
  "services-totals": () => alone("totals.py", 2, /^Can't tell\. Nothing that the program wrote has an id/),
  "services-needs_topic": needsTopic,
  "services-send": sendsToKafka,
  "services-manual": manual,
};

/** Measures the whole catalogue on a correct relay, one scenario at a time and side by side. */
export function catalogue() {
  const program = [...command("commit_before_ack.py"), "--fixed"];
  return async (bench) => {
    const seconds = [];
    for (const jobs of ["1", "10"]) {
      const start = performance.now();
      await test(bench, 0, [...RELAY, "--jobs", jobs], program);
      seconds.push((performance.now() - start) / 1000);
    }
    return `${seconds[0].toFixed(0)} s, and ${seconds[1].toFixed(0)} s with --jobs 10: ${(seconds[0] / seconds[1]).toFixed(1)} times as fast`;
  };
}
