// What crates/wasm/src/sandbox.rs offers. Times are in microseconds.

/**
 * @typedef {{ broker: number, is_menu: boolean, name: string, rect: number[] }} Button
 * @typedef {{ cluster: string, charts: string, height: number, buttons: Button[], present: number, time: number, wait: string | null }} Picture
 * @typedef {{ key: number, title: string, hint: string, reason: string | null, link: string | null }} Task
 * @typedef {Record<"tasks" | "hint" | "done" | "open" | "open_run" | "tap" | "copy" | "copied" | "again" | "forget" | "play" | "pause", string>} Words
 * @typedef {object} Cluster
 * @property {(length: number) => string | undefined} advance Returns a notice.
 * @property {(width: number, leastHeight: number) => Picture} draw
 * @property {() => { key: string, label: string, values: string[], chosen: number }[]} settings
 * @property {(setting: number, value: number) => string | undefined} choose Returns a notice.
 * @property {(broker: number) => { label: string, help: string, action: string }[]} faults
 * @property {(broker: number, action: string) => void} cause
 * @property {() => void} startAgain
 * @property {() => void} forgetTasks
 * @property {() => number} done
 * @property {() => Task[]} tasks
 * @property {() => string | undefined} link
 * @property {() => Words} words
 * @property {() => void} free
 */

export {};
