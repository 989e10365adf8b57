// Sink. Its consumer gives up, and the process lives on. The twin exits, and counts on a restart.
import { appendFileSync } from "node:fs";
import { FIXED, kafka } from "./common.mjs";

setInterval(() => {}, 60000); // As a health endpoint would.
const source = kafka.consumer({ groupId: "billing", maxWaitTimeInMs: 1000, retry: { retries: 3, restartOnFailure: async () => false } });
source.on(source.events.CRASH, ({ payload }) => FIXED && !payload.restart && process.exit(1));
process.on("SIGTERM", () => source.disconnect().finally(() => process.exit(0)));
await source.connect();
await source.subscribe({ topic: "orders", fromBeginning: true });
await source.run({ eachMessage: async ({ message }) => appendFileSync(`${process.env.HIGHWATER_DIR}/db`, `${message.value}\n`) });
