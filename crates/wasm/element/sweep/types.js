// What crates/wasm/src/sweeping.rs offers. A link is a fragment for the playground.

/**
 * @typedef {Record<"running" | "stop" | "go_on" | "not_run" | "open", string>} Words
 * @typedef {{ corner: string, columns: string[][], rows: string[], link: string | null, colours: string, words: Words }} Frame
 * @typedef {{ shade: string, lines: string[], verdict: string, link: string | null }} Cell
 * @typedef {object} Table
 * @property {() => boolean} step Returns whether there is more to do.
 * @property {() => number} done
 * @property {() => Frame} frame
 * @property {(known: number) => { headline: string[], notes: string[], progress: string, cells: Cell[] }} news
 * @property {() => void} free
 */

export {};
