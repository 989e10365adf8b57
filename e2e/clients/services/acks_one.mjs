// Job. It asks only the leader to acknowledge.
import { setTimeout as sleep } from "node:timers/promises";
import kafkajs from "kafkajs";
import { FIXED, kafka } from "./common.mjs";

const out = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner, retry: { retries: 30, maxRetryTime: 2000 } });
await out.connect();
for (let row = 0; row < 40; row++) {
  await sleep(200);
  const messages = [{ key: `row-${row}`, value: JSON.stringify({ row, at: Date.now() }) }];
  await out.send({ topic: "orders", acks: FIXED ? -1 : 1, messages });
}
await out.disconnect();
