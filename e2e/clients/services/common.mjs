// What the KafkaJS services share. With `--fixed`, each is its own correct twin.
import kafkajs from "kafkajs";

export const FIXED = process.argv.includes("--fixed");
export const kafka = new kafkajs.Kafka({ brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(","), logLevel: kafkajs.logLevel.ERROR });
