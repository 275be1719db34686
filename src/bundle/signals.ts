/** Clean process exit on signals. */
import { constants } from "node:os";

const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** Shells report death by a signal as its number plus this. */
const SIGNAL_EXIT_BASE = 128;

/**
 * Turns signals into a normal exit, so that clean-up handlers run.
 * @param passOn forwards the signal to a process that must end first; returns whether there is one
 */
export function exitOnSignals(passOn: (signal: NodeJS.Signals) => boolean = () => false): void {
  for (const signal of SIGNALS) {
    process.on(signal, () => {
      if (!passOn(signal)) process.exit(shellExitCode(null, signal));
    });
  }
}

/** The exit code of a process, including one killed by a signal. */
export function shellExitCode(code: number | null, signal: NodeJS.Signals | null): number {
  return code ?? SIGNAL_EXIT_BASE + constants.signals[signal!];
}
