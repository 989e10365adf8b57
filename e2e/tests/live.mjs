// The live page of `highwater cluster`, with KafkaJS as the program.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Bench, TOOL, until } from "../clients/cluster.mjs";
import { find, ui } from "../controls.mjs";
import { test } from "../harness.mjs";
import { illegible } from "../legibility.mjs";
import kafkajs from "kafkajs";

const AXE = readFileSync(join(import.meta.dirname, "../../node_modules/axe-core/axe.min.js"), "utf8");
const SCRIPT = `controller broker.session.timeout.ms=1s
brokers 1..3 broker.heartbeat.interval.ms=200ms
cluster default.replication.factor=3
`;

test("a click crashes the leader under a running program", async ({ page }) => {
  const bench = new Bench();
  try {
    writeFileSync(join(bench.folder, "live.hw"), SCRIPT);
    const tool = bench.start([TOOL, "cluster", "live.hw"]);
    const [servers, url] = await until("the addresses", () => tool.out.match(/^(.+)\n(.+)\n/)?.slice(1));
    await page.goto(url);
    await page.waitForSelector("#empty");
    assert.equal(await page.textContent("#servers"), servers);

    const retry = { retries: 60, maxRetryTime: 500 };
    const kafka = new kafkajs.Kafka({ brokers: servers.split(","), retry, logLevel: kafkajs.logLevel.NOTHING });
    const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner, retry });
    bench.connections.push(producer);
    await producer.connect();
    const write = () => producer.send({ topic: "orders", messages: [{ value: "a" }, { value: "b" }] });
    const picture = (text) => page.waitForSelector(`#cluster svg[aria-label*="${text}"]`, { state: "attached" });
    const leader = () => page.evaluate(() => document.querySelector("#cluster [data-role=leader]").dataset.replica.replace(/.*@/, "broker-"));
    await write();
    await picture("program app: 2 acknowledged");

    const first = await leader();
    const [x, y] = await page.evaluate(() => {
      const { x, y } = document.querySelector("#cluster [data-role=leader]").getBoundingClientRect();
      return [x + 10, y + 10];
    });
    await page.mouse.click(x, y);
    await page.waitForSelector(`#cluster [data-role=leader]:not([data-replica$="@${first.at(-1)}"])`, { state: "attached" });
    await find.start(page, first.replace("-", " ")).waitFor();
    assert.match(await page.textContent("#script"), new RegExp(`\nat \\S+ crash ${first.replace("-", " ")}\n$`));
    await write();
    await picture("program app: 4 acknowledged");
    assert.deepEqual(await page.locator("#cluster, #charts").evaluateAll(illegible), []);
    await page.evaluate(AXE);
    assert.deepEqual(await page.evaluate("axe.run().then(({ violations }) => violations.map(({ id }) => id))"), []);

    process.kill(tool.pid, "SIGTERM");
    await page.getByText("The run ended at").waitFor();
    assert.match(await page.textContent("h1"), /^Passed\. No acknowledged record of the program was lost.* 4 records\.$/);
    assert.ok(await page.isDisabled(ui.liveLine));
    assert.equal(await tool.ended, 0);
  } finally {
    bench.close();
  }
});
