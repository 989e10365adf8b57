// Processes, and `highwater cluster` with and without a command.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import kafkajs from "kafkajs";
import { here } from "./install.mjs";

export const TOOL = resolve(process.env.HIGHWATER_TOOL ?? here("../../target/debug/highwater"));

/** Waits until `ask` gives something, and gives that. An error counts as not yet. */
export async function until(what, ask, { seconds = 60, every = 100 } = {}) {
  let reason = "";
  for (const end = Date.now() + 1000 * seconds; Date.now() < end; await sleep(every)) {
    try {
      const answer = await ask();
      if (answer) return answer;
    } catch (error) {
      reason = `: ${error.message}`;
    }
  }
  throw new Error(`waited ${seconds} s for ${what}${reason}`);
}

/** The processes, connections and files of one case. */
export class Bench {
  folder = mkdtempSync(join(tmpdir(), "highwater-clients-"));
  children = [];
  connections = [];
  env = { ...process.env };

  /** Starts a process. Its `out` and `err` grow, and `ended` gives its status. With `input: null`, `write` feeds it. */
  start([program, ...args], { cwd = this.folder, input = "" } = {}) {
    const child = spawn(program, args, { cwd, env: this.env, detached: true });
    const started = { pid: child.pid, out: "", err: "", isRunning: true, write: (text) => child.stdin.write(text) };
    child.stdout.setEncoding("utf8").on("data", (text) => (started.out += text));
    child.stderr.setEncoding("utf8").on("data", (text) => (started.err += text));
    child.on("error", (error) => (started.err += error.message));
    child.stdin.on("error", () => {});
    if (input !== null) child.stdin.end(input);
    started.ended = new Promise((done) => child.on("close", (status, signal) => {
      started.isRunning = false;
      done(status ?? signal);
    }));
    this.children.push(started);
    return started;
  }

  /** Gives the output of a command that must succeed. */
  async run(command, options) {
    const child = this.start(command, options);
    const status = await child.ended;
    assert.ok(status === 0, `ended with ${status}\n${child.out.slice(-3000)}`);
    return child.out;
  }

  #command = (script) => [TOOL, "cluster", ...(script ? [here(script)] : []), "--report", join(this.folder, "report.json")];

  /** Gives the report of a whole run. Many cases lose records on purpose, or write none, so each judges the report itself. */
  async #report(child) {
    const status = await child.ended;
    const report = JSON.parse(readFileSync(join(this.folder, "report.json"), "utf8"));
    assert.equal(status, ["passed", "failed", "cant_tell"].indexOf(report.result), "the cluster's exit status");
    assert.ok(report.connected && report.expects.every(({ held }) => held), child.err);
    assert.doesNotMatch(child.err, /The program failed|The cluster stopped|never existed/);
    return report;
  }

  /** Runs `highwater cluster [SCRIPT] -- COMMAND`. */
  async under(script, command, options) {
    const child = this.start([...this.#command(script), "--", ...command], options);
    const report = await this.#report(child);
    return { out: child.out, report };
  }

  /** Starts `highwater cluster [SCRIPT]` for the processes that follow. `end` gives its report. */
  async serve(script) {
    const child = this.start(this.#command(script));
    await until("the cluster's addresses", () => child.out.split("\n").length > 2 || !child.isRunning, { every: 1 });
    assert.ok(child.isRunning, "the cluster has ended");
    const [servers, url] = child.out.split("\n");
    this.env.KAFKA_BOOTSTRAP_SERVERS = servers;
    const retry = { retries: 60, maxRetryTime: 500 };
    const kafka = new kafkajs.Kafka({ brokers: servers.split(","), retry, logLevel: kafkajs.logLevel.NOTHING });
    const connect = async (client) => {
      this.connections.push(client);
      await client.connect();
      return client;
    };
    return {
      servers,
      pid: child.pid,
      admin: () => connect(kafka.admin()),
      producer: (more) => connect(kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner, retry, ...more })),
      async script(line) {
        const response = await fetch(`${url}script`, { method: "POST", body: line });
        assert.ok(response.ok, `${line}: ${await response.text()}`);
      },
      end: () => {
        process.kill(child.pid, "SIGTERM");
        return this.#report(child);
      },
    };
  }

  close() {
    for (const client of this.connections) client.disconnect().catch(() => {});
    for (const { pid, isRunning } of this.children) {
      try {
        if (isRunning) process.kill(-pid, "SIGKILL");
      } catch {
        // It has just ended.
      }
    }
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
