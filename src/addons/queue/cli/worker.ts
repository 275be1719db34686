/** `resonance worker`: simulates the jobs of `sweep --queue`. */
import { availableParallelism } from "node:os";
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import { US_PER_MS } from "../../../../models/base/units.ts";
import { attempt, wrongInput } from "../../../cli/failure.ts";
import { argument, intFlag, json, parseTimeFlag, switchFlag, textFlag } from "../../../cli/flags.ts";
import { withAbortSignal } from "../../../cli/interruption.ts";
import { QUEUE_VARIABLE, queueUrl } from "../../../cli/queue-url.ts";
import { jsonText, print, printToStderr } from "../../../cli/terminal.ts";

export const worker = Command.make(
  "worker",
  {
    url: argument(
      "url",
      `A Valkey or Redis server, as redis://HOST:PORT (default: the environment variable ${QUEUE_VARIABLE})`,
    ).pipe(Argument.optional),
    workers: intFlag("workers", "number", "Parallel simulations (default: one per core)"),
    idleTimeout: textFlag("idle-timeout", "time", 'Exit after this time without a job, e.g. "10 min" (default: never)'),
    trustCode: switchFlag("trust-code", "Run the modules, programs and firmware of anyone who can write to the server"),
    json,
  },
  Effect.fnUntraced(function* (flags) {
    const { workers: cores = availableParallelism(), trustCode: trustsCode } = flags;
    const url = queueUrl(Option.getOrUndefined(flags.url));
    if (url === undefined)
      return yield* wrongInput(
        `A worker needs a server. Give redis://HOST:PORT as the argument, or in ${QUEUE_VARIABLE}.`,
      );
    if (cores < 1) return yield* wrongInput("--workers must be at least 1.");
    const idleUs = yield* parseTimeFlag("--idle-timeout", flags.idleTimeout);
    const onNote = (sentence: string): void => void Effect.runFork(printToStderr(sentence));
    const options = {
      cores,
      trustsCode,
      directory: process.cwd(),
      idleTimeoutMs: idleUs && idleUs / US_PER_MS,
      onNote,
    };
    // A closed terminal would otherwise end the process before it removes its cache.
    const endGently = (): void => void process.emit("SIGTERM", "SIGTERM");
    process.on("SIGHUP", endGently);
    const jobs = yield* withAbortSignal(undefined, (signal) =>
      attempt(async () => (await import("../worker.ts")).serveQueue(url, { ...options, signal })),
    ).pipe(Effect.ensuring(Effect.sync(() => process.off("SIGHUP", endGently))), Effect.uninterruptible);
    yield* print(flags.json ? jsonText({ jobs }) : `The idle timeout has passed. Jobs finished: ${jobs}.\n`);
  }),
).pipe(Command.withDescription("Simulate the jobs that `sweep --queue` puts on a server"));
