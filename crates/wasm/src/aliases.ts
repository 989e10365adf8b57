/** Whether the leader has recovered from an unclean election. */
export type Recovery = "recovered" | "recovering";

/** Successive records of a producer. */
export type Values = [first: number, count: number];

/** What became of records, in numbers. `Producer` and `Scheme` have these fields. */
export interface Counts {
  produced: number;
  acknowledged: number;
  refused: number;
  timed_out: number;
  pending: number;
  lost: number;
}

/** Options of `compare`. */
export interface CompareOptions {
  lang?: string;
  partition?: string;
}
