// The tasks of README.md, with KafkaJS. It has no cooperative groups.
import { setTimeout as sleep } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import kafkajs from "kafkajs";

const [topic, task, option] = process.argv.slice(2);
const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","),
  retry: { retries: 60, maxRetryTime: 1000 },
  logLevel: kafkajs.logLevel.WARN,
  logCreator: () => ({ log }) => console.error(log.message, log.error ?? ""),
});

const range = (first, count) => Array.from({ length: count }, (_, i) => first + i);
const record = (n) => ({
  key: Buffer.from(`${n}`),
  value: Buffer.from(range(n, 512)),
  headers: { trace: [Buffer.from([n, 0, 255]), Buffer.from([254])] },
});

async function connect(settings) {
  const retry = { retries: 60, maxRetryTime: 1000 };
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner, retry, ...settings });
  await producer.connect();
  return producer;
}

/** KafkaJS makes a batch of each call, so this sends five records at a time. */
async function write(sender, acks, first, count, partitions = 1) {
  const [acknowledged, start] = [[], Date.now()];
  for (let i = 0; i < count; i += 5) {
    await sleep(Math.max(0, start + 20 * i - Date.now()));
    const [numbers, partition] = [range(first + i, 5), (i / 5) % partitions];
    const messages = numbers.map((n) => ({ ...record(n), partition }));
    try {
      const [{ baseOffset }] = await sender.send({ topic, acks, messages, compression: kafkajs.CompressionTypes.GZIP });
      acknowledged.push(...numbers.map((n, at) => ({ n, partition, offset: Number(baseOffset) + at })));
    } catch (error) {
      console.error(numbers, error.message);
    }
  }
  return acknowledged;
}

async function member(groupId, each) {
  const consumer = kafka.consumer({ groupId, sessionTimeout: 10000, heartbeatInterval: 1000, maxWaitTimeInMs: 500 });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: true });
  await consumer.run({ eachMessage: async ({ message }) => each(message) });
  return consumer;
}

/** The committed records by offset, up to the last of `acks`. KafkaJS reads only in a group. */
async function read(acks) {
  const [log, last] = [new Map(), Math.max(...acks.map((ack) => ack.offset))];
  let reached = -1;
  const consumer = await member(`${topic}-reader`, ({ offset, key, value, headers }) => {
    reached = Number(offset);
    log.set(reached, { key, value, headers });
  });
  while (reached < last) await sleep(100);
  await consumer.disconnect();
  return log;
}

const tasks = {
  async lose(setting) {
    const idempotent = setting === "all";
    const acks = await write(await connect({ idempotent }), idempotent ? -1 : 1, 0, 1250);
    const log = await read(acks);
    const missing = acks.filter(({ n, offset }) => Number(log.get(offset)?.key) !== n);
    return {
      acknowledged: acks.length,
      missing: missing.map(({ partition, offset }) => [partition, offset]),
      altered: [...log.values()].filter((found) => !isDeepStrictEqual(found, record(Number(found.key)))).length,
    };
  },

  async group() {
    const seen = [new Set(), new Set()];
    const members = seen.map((own, i) => sleep(4000 * i).then(() => member(topic, ({ key }) => own.add(Number(key)))));
    const acks = await write(await connect({ idempotent: true }), -1, 0, 1500, 4);
    const unread = () => acks.filter(({ n }) => !seen.some((own) => own.has(n))).length;
    for (let i = 0; i < 600 && unread() > 0; i++) await sleep(100);
    await sleep(2000);
    await Promise.all(members.map(async (consumer) => (await consumer).disconnect()));
    return { acknowledged: acks.length, unread: unread(), members: seen.map((own) => own.size) };
  },

  async transactions() {
    const producer = await connect({ idempotent: true, transactionalId: topic, maxInFlightRequests: 1 });
    const offsets = { consumerGroupId: topic, topics: [{ topic, partitions: [{ partition: 0, offset: "5" }] }] };
    let acks;
    for (const first of [0, 5, 10]) {
      const transaction = await producer.transaction();
      acks = await write(transaction, -1, first, 5);
      if (first === 10) await transaction.sendOffsets(offsets);
      await (first === 5 ? transaction.abort() : transaction.commit());
    }
    return { read: [...(await read(acks)).values()].map(({ key }) => Number(key)) };
  },
};

process.stdout.write(`${JSON.stringify(await tasks[task](option))}\n`, () => process.exit());
