/** The error that calls of this package throw. */
export interface HighwaterError extends Error {
  name: "HighwaterError";
  /**
   * What is wrong: the `script`, an `option` or other argument, or a `link`. `not_reached`: the run
   * or the search hasn't come that far.
   */
  code: "script" | "option" | "link" | "not_reached";
  /** Only with `script`: all its errors and warnings. */
  diagnostics?: Diagnostic[];
  /** Only with `script`, from `sweep`: the script that has the errors. */
  design?: string;
}
