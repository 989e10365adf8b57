// Measures the memory of `highwater cluster` in long runs, on Linux. HIGHWATER_CASES_PERCENT scales the work.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "./cluster.mjs";
import { here, kafkaTool, python } from "./install.mjs";

const PEAK_MB = 300;
/** How much an idle process may vary. Keeping its requests would take four times as much. */
const IDLE_MB = 5;

const scaled = (count) => Math.ceil((count * Number(process.env.HIGHWATER_CASES_PERCENT ?? 100)) / 100);

/** A field of a process's status in MB; 0 once the process has ended. */
function megabytes(pid, field) {
  try {
    const [, kibibytes] = new RegExp(`^${field}:\\s*(\\d+)`, "m").exec(readFileSync(`/proc/${pid}/status`, "utf8"));
    return (kibibytes * 1024) / 1e6;
  } catch {
    return 0;
  }
}

/** Ends a cluster, and checks its peak of resident memory, which includes writing the report. */
async function finish(cluster) {
  let peak = megabytes(cluster.pid, "VmHWM");
  assert.ok(peak > 0, "the cluster has ended, or this system has no /proc");
  const watch = setInterval(() => (peak = Math.max(peak, megabytes(cluster.pid, "VmHWM"))), 1);
  const report = await cluster.end().finally(() => clearInterval(watch));
  const remark = `peak ${peak.toFixed()} MB of ${PEAK_MB}`;
  assert.ok(peak <= PEAK_MB, remark);
  assert.equal(report.lost + report.at_risk, 0);
  return { report, remark };
}

function topics() {
  const [program, count] = [[...python(), here("python/churn.py")], scaled(5000)];
  return async (bench) => {
    const cluster = await bench.serve();
    await bench.run([...program, `${count}`]);
    const { report, remark } = await finish(cluster);
    assert.deepEqual([report.acknowledged, report.fetched], [100 * count, 100 * count]);
    return `${count} topics with 100 kB each, ${remark}`;
  };
}

function retention() {
  const [tool, count] = [kafkaTool("ProducerPerformance", ["-Xmx512m"]), scaled(5_000_000)];
  return async (bench) => {
    const cluster = await bench.serve("retention.hw");
    const load = `--topic stream --num-records ${count} --record-size 1000 --throughput -1 --command-property acks=all`;
    const out = await bench.run([...tool, "--bootstrap-server", cluster.servers, ...load.split(" ")]);
    const { report, remark } = await finish(cluster);
    assert.equal(report.acknowledged, count);
    return `${count / 1000} MB at ${/\((.*?)\).*50th/.exec(out)?.[1]}, ${remark}`;
  };
}

function idle() {
  const [tool, seconds] = [kafkaTool("consumer.ConsoleConsumer"), scaled(300)];
  return async (bench) => {
    const cluster = await bench.serve();
    const admin = await cluster.admin();
    await admin.createTopics({ topics: [{ topic: "quiet", numPartitions: 1000 }], waitForLeaders: false });
    const consumer = bench.start([...tool, "--bootstrap-server", cluster.servers, "--topic", "quiet", "--group", "idle"]);
    await until("a commit of each partition", async () => (await admin.fetchOffsets({ groupId: "idle" }))[0].partitions.length === 1000, { every: 1000 });
    const before = megabytes(cluster.pid, "VmRSS");
    await sleep(1000 * seconds);
    const after = megabytes(cluster.pid, "VmRSS");
    const growth = `from ${before.toFixed(1)} to ${after.toFixed(1)} MB in ${seconds} s`;
    assert.ok(consumer.isRunning, "the consumer has ended");
    assert.ok(after - before <= IDLE_MB, growth);
    return `${growth}, ${(await finish(cluster)).remark}`;
  };
}

export const memory = { "memory-topics": topics, "memory-retention": retention, "memory-idle": idle };
