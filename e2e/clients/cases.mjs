// The cases by name. Each installs what it needs, and gives a function that tests with a `Bench`
// and may return a remark.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "./cluster.mjs";
import { franzTests, go, here, java, kafkaPythonSource, kafkaTool, python } from "./install.mjs";
import { toolCases } from "./tools.mjs";

export const cases = { ...toolCases };

const topic = "orders";
const range = (first, count) => Array.from({ length: count }, (_, i) => first + i);
const PROGRAMS = {
  java,
  librdkafka: (older) => [...python(older && `confluent-kafka==${older}`), here("python/librdkafka.py")],
  kafkajs: () => [process.execPath, here("kafkajs.mjs")],
  "franz-go": (older) => [...go(older), "franz-go"],
  sarama: () => [...go(), "sarama"],
  "kafka-python": (older) => [...python(older && `kafka-python==${older}`), here("python/kafka_python.py")],
};

const offsets = (partitions) => Object.fromEntries(partitions.map(({ partition, offset }) => [partition, Number(offset)]));
const committed = async (admin) => offsets((await admin.fetchOffsets({ groupId: topic, topics: [topic] }))[0].partitions);

const lose = (program, acks) => async (bench) => {
  const { out, report } = await bench.under("lose.hw", [...program, topic, "lose", acks]);
  const { acknowledged, missing, altered } = JSON.parse(out);
  const lost = report.records.filter(({ fate }) => fate === "lost")
    .flatMap(({ partition, offset, count }) => range(offset, count).map((at) => [partition, at]));
  assert.deepEqual(missing.map(String).sort(), lost.map(String).sort());
  assert.equal(report.lost, lost.length);
  assert.equal(lost.length > 0, acks === "1", `${lost.length} records are lost`);
  assert.equal(report.result, acks === "1" ? "failed" : "passed");
  assert.equal(altered, 0, `${altered} records are altered`);
  assert.ok(acknowledged > 1000, `only ${acknowledged} records are acknowledged`);
  return `${acknowledged} acknowledged, ${lost.length} lost`;
};

const group = (program, protocol) => async (bench) => {
  const cluster = await bench.serve("group.hw");
  const { acknowledged, unread, members } = JSON.parse(await bench.run([...program, topic, "group", protocol]));
  assert.ok(acknowledged > 1000, `only ${acknowledged} records are acknowledged`);
  assert.equal(unread, 0, `${unread} records were never read`);
  assert.ok(members.every((count) => count > 0), `the members read ${members.join(" and ")}`);
  const admin = await cluster.admin();
  assert.deepEqual(await committed(admin), offsets(await admin.fetchTopicOffsets(topic)));
  const { lost, unfetched } = await cluster.end();
  assert.deepEqual({ lost, unfetched }, { lost: 0, unfetched: [] });
  return `${acknowledged} acknowledged, ${members.join(" + ")} read`;
};

const transactions = (program) => async (bench) => {
  const cluster = await bench.serve();
  const { read } = JSON.parse(await bench.run([...program, topic, "transactions"]));
  assert.deepEqual(read, [...range(0, 5), ...range(10, 5)]);
  assert.equal((await committed(await cluster.admin()))[0], 5);
  const fates = {};
  for (const { fate, count } of (await cluster.end()).records) fates[fate] = (fates[fate] ?? 0) + count;
  assert.deepEqual(fates, { kept: 10, aborted: 5 });
};

for (const [name, program] of Object.entries(PROGRAMS)) {
  for (const acks of ["1", "all"]) cases[`${name} lose acks=${acks}`] = () => lose(program(), acks);
  cases[`${name} group eager`] = () => group(program(), "eager");
  if (name !== "kafkajs") cases[`${name} group cooperative`] = () => group(program(), "cooperative");
  cases[`${name} transactions`] = () => transactions(program());
}

/** A case in which `test` calls Kafka's tools by the names of their classes. */
const withTools = (test) => () => {
  const start = kafkaTool("");
  return async (bench) => {
    const cluster = await bench.serve();
    const tool = (line, input) => {
      const [name, ...args] = line.split(" ");
      return bench.run([...start.with(-1, start.at(-1) + name), "--bootstrap-server", cluster.servers, ...args], { input });
    };
    await test(tool);
    await cluster.end();
  };
};

cases["tools console and groups"] = withTools(async (tool) => {
  const lines = range(0, 10).map((n) => `order ${n}\n`).join("");
  await tool(`ConsoleProducer --topic ${topic}`, lines);
  assert.equal(await tool(`consumer.ConsoleConsumer --topic ${topic} --group audit --from-beginning --max-messages 10`), lines);
  const groups = (line) => tool(`consumer.group.ConsumerGroupCommand ${line}`);
  const row = (offset, end, lag) => new RegExp(`^audit +${topic} +\\d +${offset} +${end} +${lag} `, "m");
  assert.match(await groups("--list"), /^audit$/m);
  assert.match(await groups("--describe --group audit"), row(10, 10, 0));
  await groups(`--reset-offsets --group audit --topic ${topic} --to-offset 3 --execute`);
  assert.match(await groups("--describe --group audit"), row(3, 10, 7));
});

/** A case in which two versions of a client read side by side, while `test` writes and restarts the broker. */
const bug = (client, versions, test) => () => {
  const programs = versions.map((version) => PROGRAMS[client](version));
  return async (bench) => {
    const cluster = await bench.serve("one-broker.hw");
    const [old, fixed] = programs.map((program) => {
      const child = bench.start([...program, topic, "follow"]);
      const said = (key) => child.out.split("\n").slice(0, -1).flatMap((line) => JSON.parse(line)[key] ?? []);
      return { pid: child.pid, records: () => said("record"), errors: () => said("error") };
    });
    const remark = await test({
      cluster, old, fixed,
      reach: (n, ...readers) => until(`record ${n}`, () => readers.every((reader) => reader.records().includes(n))),
      async write(first, count, sender) {
        sender ??= await cluster.producer();
        for (let n = first; n < first + count; n += 10) {
          await sender.send({ topic, messages: range(n, 10).map((key) => ({ key: `${key}`, value: "v", partition: 0 })) });
        }
      },
      async restart(...meanwhile) {
        for (const line of ["crash broker 1", ...meanwhile, "start broker 1"]) await cluster.script(line);
        await until("the broker", async () => (await cluster.admin()).fetchTopicOffsets(topic));
      },
    });
    await cluster.end();
    return remark;
  };
};

cases["bug librdkafka 4122: truncation"] = bug("librdkafka", ["2.0.2", "2.1.1"], async ({ old, fixed, write, reach, restart }) => {
  await write(0, 100);
  await reach(99, old, fixed);
  for (const { pid } of [old, fixed]) process.kill(pid, "SIGSTOP");
  await restart(`truncate ${topic}/0 to 50 on broker 1`);
  await write(100, 100);
  for (const { pid } of [old, fixed]) process.kill(pid, "SIGCONT");
  await reach(199, old, fixed);
  assert.deepEqual(old.records(), [...range(0, 100), ...range(150, 50)]);
  assert.deepEqual(fixed.records(), range(0, 200));
  return "2.0.2 skips 50 records, 2.1.1 none";
});

cases["bug kafka-python 3107: new epoch"] = bug("kafka-python", ["3.0.5", "3.0.6"], async ({ old, fixed, write, reach, restart }) => {
  await write(0, 100);
  await reach(99, old, fixed);
  await restart();
  await write(100, 100);
  await reach(199, fixed);
  await sleep(20_000);
  assert.deepEqual(old.records(), range(0, 100));
  assert.deepEqual(fixed.records(), range(0, 200));
  return "3.0.5 stalls, 3.0.6 reads on";
});

cases["bug franz-go 1530: late marker"] = bug("franz-go", ["1.22.2", "1.22.3"], async ({ cluster, old, fixed, write, reach, restart }) => {
  const transaction = await (await cluster.producer({ idempotent: true, transactionalId: topic })).transaction();
  await write(0, 10, transaction);
  await restart();
  await transaction.commit();
  await reach(9, old, fixed);
  await restart();
  // The readers must check their position before the log grows.
  await until("the false loss", () => old.errors().some((error) => /lost records/.test(error)));
  await write(10, 10);
  await reach(19, fixed);
  assert.deepEqual(fixed.errors(), []);
  return "1.22.2 reports a false loss, 1.22.3 none";
});

// `client=franz-go` relies on this rule.
cases["franz-go goes back a minute"] = () => {
  const program = PROGRAMS["franz-go"]();
  return async (bench) => {
    const cluster = await bench.serve("one-broker.hw");
    const start = Date.now() - 100_000;
    const messages = range(0, 100).map((n) => ({ key: `${n}`, value: "v", partition: 0, timestamp: `${start + 1000 * n}` }));
    const producer = await cluster.producer();
    for (const message of messages) await producer.send({ topic, messages: [message] });
    const reader = bench.start([...program, topic, "follow", "without-epochs"]);
    const records = () => reader.out.split("\n").slice(0, -1).flatMap((line) => JSON.parse(line).record ?? []);
    await until("the last record", () => records().includes(99));
    for (const line of ["crash broker 1", `truncate ${topic}/0 to 90 on broker 1`, "start broker 1"]) await cluster.script(line);
    await until("the repeats", () => records().lastIndexOf(89) >= 100);
    assert.deepEqual(records().slice(100), range(39, 51));
  };
};

// One process for each test: the subtests that are left out keep their places in a semaphore.
for (const test of ["TestGroupETL", "TestTxnEtl"]) {
  cases[`upstream franz-go ${test}`] = () => {
    const program = franzTests();
    return async (bench) => {
      const { servers, end } = await bench.serve();
      Object.assign(bench.env, { KGO_SEEDS: servers, KGO_TEST_RF: "3", KGO_TEST_RECORDS: "2000" });
      const choice = [`-test.run=^${test}$/^(range|cooperative-sticky)$`];
      const child = bench.start([...program, "-test.v", "-test.timeout=8m", ...choice]);
      const status = await child.ended;
      const passed = child.out.match(/--- PASS: \w+\//g)?.length ?? 0;
      assert.ok(status === 0 && passed === 4, `${passed} of 4 passed\n${child.out.slice(-5000)}`);
      await end();
      return "4 of 4 passed";
    };
  };
}

for (const part of ["producer", "consumer"]) {
  cases[`upstream kafka-python ${part}`] = () => {
    const [program, cwd] = [python(), kafkaPythonSource()];
    return async (bench) => {
      const { servers, end } = await bench.serve("kafka-python.hw");
      const uri = `kafka://${servers.split(",")[0]}`;
      Object.assign(bench.env, { KAFKA_URI: uri, KAFKA_VERSION: "4.3.0", KAFKA_ROOT: bench.folder, COLUMNS: "300" });
      const flags = ["-q", "-rfE", "--tb=no", "-Wignore", "-p", "no:cacheprovider", "--timeout=120", "--timeout-method=signal"];
      const child = bench.start([...program, "-m", "pytest", ...flags, `test/integration/test_${part}_integration.py`], { cwd });
      const status = await child.ended;
      const lines = child.out.trim().split("\n");
      const failures = lines.filter((line) => /^(FAILED|ERROR) /.test(line)).map((line) => line.replace(/^.*?::/, ""));
      const summary = [lines.findLast((line) => / in [\d.]+s/.test(line)), ...failures].join("\n");
      assert.equal(status, 0, summary);
      await end();
      return summary;
    };
  };
}
