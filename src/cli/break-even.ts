/** `resonance break-even`: the message cost above which encoding and comparing each sample saves energy. */
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import type { Request } from "../platform/node/command.ts";
import type { Scenario } from "../scenario/resolved.ts";
import { attempt, type Failure, wrongInput } from "./failure.ts";
import { backend, changesOf, file, json, seed, set, textFlag } from "./flags.ts";
import { jsonText, print, printToStderr, terminalStyle } from "./terminal.ts";

const out = textFlag(
  "out",
  "file",
  "Also write a page with the chart and all processors to this file, e.g. break-even.html",
);
const batch = Flag.Int("batch").pipe(
  Flag.withMetavar("samples"),
  Flag.withDescription("Samples per batch: they share the wake-up, and all but the last are delayed"),
  Flag.withDefault(1),
);

export const breakEven = Command.make(
  "break-even",
  { file, set, backend, seed, batch, out, json },
  Effect.fnUntraced(function* (options) {
    if (options.batch < 1) return yield* wrongInput("--batch has to be 1 or more.");
    const { file, seed, out: path } = options;
    // Otherwise a typo could overwrite a scenario.
    if (path !== undefined && !/\.html?$/i.test(path))
      return yield* wrongInput(
        `--out ${path} is not an HTML file.`,
        "Give a file that ends with .html, such as break-even.html.",
      );
    const study = yield* runStudy(options.batch, { file, set: yield* changesOf(options), seed });
    if (options.json) yield* print(jsonText(study));
    else {
      const { renderBreakEven } = yield* Effect.promise(() => import("../features/break-even/break-even-table.ts"));
      yield* print(renderBreakEven(study, yield* terminalStyle));
    }
    if (path === undefined) {
      if (!options.json) yield* printToStderr("Other processors and the chart: --out break-even.html, or --json.");
      return;
    }
    yield* attempt(async (signal) => {
      const { breakEvenPage } = await import("../features/break-even/break-even-page.ts");
      const { writeAtomically: writeWhole } = await import("../platform/node/atomic-file.ts");
      await writeWhole(path, [await breakEvenPage(study)], signal);
    });
    yield* printToStderr(`The page is ${path}.`);
  }),
).pipe(
  Command.withDescription("Find the energy per message above which encoding and comparing each sample saves energy"),
);

/** Outlasts any scenario: dead nodes send nothing and would make messages look cheap. */
const BATTERY = "battery={ kind: linear, capacity: 1000000 Ah }";
/** Minimum messages for a cost estimate. Our choice. */
const MIN_MESSAGES = 20;

/** Simulates the cost of a message and compares it with the cost of deciding whether to send. */
const runStudy = Effect.fnUntraced(function* (batch: number, request: Request) {
  const { runInThread } = yield* Effect.promise(() => import("./worker-client.ts"));
  const { pricedMessages, pricedProtocols } = yield* Effect.promise(
    () => import("../features/break-even/message-cost.ts"),
  );
  const { computeBreakEven: breakEvenOf } = yield* Effect.promise(() => import("../features/break-even/compute.ts"));
  const { settings } = yield* loadRequestedScenario(request);
  const protocols = JSON.stringify(pricedProtocols(settings));
  const job = {
    kind: "run",
    request: { ...request, set: [...request.set, BATTERY, `protocols=${protocols}`] },
    isResumed: false,
    isFresh: false,
    saveAtUs: undefined,
    keptIn: undefined,
    looks: { traceRows: undefined, isProfiled: false },
  } as const;
  const { result } = yield* runInThread(job);
  if (pricedMessages(result) < MIN_MESSAGES)
    return yield* wrongInput(
      `Suppression can save ${pricedMessages(result)} messages in this scenario, too few to estimate the energy per message.`,
      "Simulate for longer, for example with --set duration=1d.",
    );
  const study = breakEvenOf(result, settings, batch);
  if (study.messages.every(({ from }) => from !== "scenario"))
    yield* printToStderr(
      "Messages cost no energy in this scenario, which has no radio: only other radios are compared.",
    );
  return study;
});

function loadRequestedScenario(request: Request): Effect.Effect<Scenario, Failure> {
  return attempt(async () => {
    const { loadScenario } = await import("../platform/node/load-scenario.ts");
    return loadScenario(request.file, { set: request.set, ...(request.seed !== undefined && { seed: request.seed }) })
      .scenario;
  });
}
