/** `resonance train`: trains the models of a scenario's trained encoders, and writes their files. */

import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import { approveCode, codeFlags } from "./code-gate.ts";
import { attempt, wrongInput } from "./failure.ts";
import { file, intFlag, json, set, textFlag } from "./flags.ts";
import { printNote, printResult } from "./terminal.ts";
import { inThread } from "./worker-client.ts";

const backend = Flag.Literals("backend", ["wasm", "js", "native"]).pipe(
  Flag.withDescription(
    "Back end of TensorFlow.js: wasm, js (slower) or native (faster for large networks; needs @tensorflow/tfjs-node)",
  ),
  Flag.withDefault("wasm" as const),
);
const workers = intFlag(
  "workers",
  "number",
  "Most networks to train in parallel; the model is the same (default: one per core)",
);
const inputs = textFlag(
  "inputs",
  "file",
  "Train nothing, but write the windows or texts for which the encoder table needs vectors, as CSV",
);

export const train = Command.make(
  "train",
  { file, set, backend, workers, inputs, json, ...codeFlags },
  Effect.fnUntraced(function* (options) {
    const { file, set, backend, workers, inputs } = options;
    if ((workers ?? 1) < 1) return yield* wrongInput("--workers must be at least 1.");
    yield* approveCode(options, [file]);
    const request = { file, set, seed: undefined };
    if (inputs !== undefined) {
      if (workers !== undefined || backend !== "wasm")
        return yield* wrongInput("--inputs trains nothing: leave out --backend and --workers.");
      const { writeModelInputs } = yield* Effect.promise(() => import("../features/train/model-inputs.ts"));
      return yield* printResult(options.json, yield* attempt((signal) => writeModelInputs(request, inputs, signal)));
    }
    const { files, ...result } = yield* inThread("trainModels", { request, backend, workers });
    // Not in the worker, which Ctrl-C ends at any point.
    const write = attempt(async () =>
      (await import("../features/train/model-files.ts")).writeModelFiles(files, printNote),
    );
    yield* Effect.uninterruptible(write);
    yield* printResult(options.json, result);
  }),
).pipe(
  Command.withDescription(
    "Train a scenario's encoders of kind trained, table or distilled, and print their accuracy on held-out data",
  ),
);
