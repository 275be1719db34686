/** Limits the time that several pieces of synchronous work take together. */
import { runInNewContext } from "node:vm";

/** Runs work, and returns `undefined` if that was stopped or not begun. Stopped work does not run its `finally` blocks. */
export type Within = <Result>(work: () => Result) => Result | undefined;

/** A time that the work passed to `within` uses up. */
export class TimeLimit {
  leftMs: number;

  constructor(limitMs: number) {
    this.leftMs = limitMs;
  }

  readonly within: Within = (work) => {
    const timeout = Math.floor(this.leftMs);
    if (timeout < 1) return undefined;
    const startMs = performance.now();
    try {
      return runInNewContext("work()", { work }, { timeout, displayErrors: false });
    } catch (error) {
      if ((error as NodeJS.ErrnoException | undefined)?.code !== "ERR_SCRIPT_EXECUTION_TIMEOUT") throw error;
      this.leftMs = 0;
      return undefined;
    } finally {
      this.leftMs -= performance.now() - startMs;
    }
  };
}
