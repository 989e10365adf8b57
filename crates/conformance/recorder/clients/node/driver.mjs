// Runs KafkaJS for the recorder. ../README.md has the commands and reports.
import kafkajs from "kafkajs";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

const [role, ...pairs] = process.argv.slice(3);
/** @type {Record<string, string>} */
const settings = Object.fromEntries(pairs.map((pair) => pair.split("=")));
const kafka = new kafkajs.Kafka({
  clientId: settings["client.id"],
  brokers: settings["bootstrap.servers"].split(","),
  logCreator: () => (entry) => console.error(JSON.stringify(entry.log)),
});

/** @param {unknown[]} words */
function say(...words) {
  console.log(words.join(" ").replaceAll("\n", " "));
}

/**
 * The option under KafkaJS's name, if the setting is given.
 * @param {string} option
 * @param {string} setting
 */
function given(option, setting) {
  return setting in settings ? { [option]: Number(settings[setting].replace("all", "-1")) } : {};
}

async function produce() {
  const producer = kafka.producer();
  await producer.connect();
  say("ready");
  for await (const line of createInterface({ input: process.stdin })) {
    const [, topic, partition, ...values] = line.split(" ");
    const messages = values.map((value) => ({ value, partition: Number(partition) }));
    producer.send({ topic, messages, ...given("acks", "acks") }).then(
      ([where]) => values.forEach((value, i) => say("acked", value, where ? Number(where.baseOffset) + i : -1)),
      (error) => values.forEach((value) => say("failed", value, error.name, error.message)),
    );
  }
}

async function join() {
  const consumer = kafka.consumer({
    groupId: settings["group.id"],
    readUncommitted: settings["isolation.level"] === "read_uncommitted",
    ...given("sessionTimeout", "session.timeout.ms"),
    ...given("heartbeatInterval", "heartbeat.interval.ms"),
  });
  const { topic } = settings;
  const { GROUP_JOIN, COMMIT_OFFSETS, CRASH } = consumer.events;
  consumer.on(GROUP_JOIN, ({ payload }) => say("assigned", ...(payload.memberAssignment[topic] ?? [])));
  consumer.on(CRASH, ({ payload }) => say("error", payload.error.name, payload.error.message));
  consumer.on(COMMIT_OFFSETS, ({ payload }) => {
    for (const it of payload.topics.flatMap((it) => it.partitions)) say("committed", it.partition, it.offset, -1);
  });
  await consumer.connect();
  await consumer.subscribe({ topic, fromBeginning: settings["auto.offset.reset"] === "earliest" });
  await consumer.run({
    ...given("autoCommitInterval", "auto.commit.interval.ms"),
    eachMessage: async ({ partition, message }) => {
      const which = [partition, message.offset, String(message.value).trim()];
      say("began", ...which);
      if (settings["process.time"]) await sleep(Number(settings["process.time"]));
      say("processed", ...which);
    },
  });
  return consumer;
}

async function consume() {
  say("ready");
  let member;
  for await (const line of createInterface({ input: process.stdin })) {
    if (line === "start") {
      member = join().catch((error) => say("error", error.name, error.message));
    } else {
      const consumer = await member;
      if (consumer) await consumer.disconnect();
      say("stopped");
    }
  }
}

await (role === "producer" ? produce() : consume());
process.exit(0);
