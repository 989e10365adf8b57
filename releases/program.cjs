// The program whose journals a record keeps. It ends with the exit status in its argument.
/* eslint-disable @typescript-eslint/no-require-imports -- only `require` looks in NODE_PATH */
const { setTimeout: sleep } = require("node:timers/promises");
const { Kafka, Partitioners, logLevel } = require("kafkajs");

const status = Number(process.argv[2]);
const kafka = new Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), logLevel: logLevel.NOTHING });
const orders = { topic: "orders", messages: [{ value: "a" }, { value: "b" }, { value: "c" }] };
const script = (body) => fetch(`${process.env.HIGHWATER_URL}script`, { method: "POST", body });

async function connected(settings) {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner, ...settings });
  await producer.connect();
  return producer;
}

/** Creates a topic, commits a transaction, and reads in a group. */
async function useEverything() {
  await kafka.admin().createTopics({ topics: [{ topic: "audit", replicationFactor: 3 }], waitForLeaders: false });
  const producer = await connected({ transactionalId: "shop", idempotent: true, maxInFlightRequests: 1 });
  const transaction = await producer.transaction();
  await transaction.send(orders);
  await transaction.commit();
  const consumer = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 500 });
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await new Promise((resolve) => consumer.run({ eachBatch: async () => resolve() }));
  await consumer.disconnect();
}

async function main() {
  const producer = await connected({});
  await producer.send(orders);
  if (status === 0) {
    await useEverything();
    await script("cut broker 1 -> brokers 2..3");
    await producer.send({ ...orders, acks: 1 });
    await script("crash broker 1");
    await sleep(2000);
  }
  process.exit(status);
}

main();
