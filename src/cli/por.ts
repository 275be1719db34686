/** `resonance por`: runs the published Proof-of-Resonance engine and interprets its figures. */
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import { type Failure, wrongInput } from "./failure.ts";
import { argument, json, optional, textFlag } from "./flags.ts";
import { jsonText, print, terminalStyle } from "./terminal.ts";

const amount = (name: string, description: string) =>
  optional(Flag.Finite(name).pipe(Flag.withMetavar("number")), description);
const seed = textFlag("seed", "text", "Random seed; any text (default: por)");

const chainFlags = {
  chainLength: amount("chain-length", "Chain length (default: 64)"),
  noiseLevel: amount("noise-level", "Standard deviation of the noise per iteration (default: 0.03)"),
  lockStrength: amount("lock-strength", "Step towards the neighbours' mean, as a fraction (default: 0.15)"),
  iterations: amount("iterations", "Iterations of noise and locking (default: 200)"),
  chains: amount("chains", "Number of chains, each with its own start and noise (default: 200)"),
  seed,
};

const chain = Command.make("chain", { ...chainFlags, json }, ({ json: isJson, ...asked }) =>
  runAndPrint(isJson, async () => {
    const { studyChains } = await import("../features/por/chain-study.ts");
    const { chainAnswer } = await import("./por-text.ts");
    const study = studyChains(withoutUndefined(asked));
    return { study, answer: chainAnswer(study) };
  }),
).pipe(Command.withDescription("Run the chain engine and check whether it converges"));

const vectorFlags = {
  dimensions: amount("dimensions", "Dimensions of random vectors (default: 512)"),
  alpha: amount("alpha", "Step size, as a fraction of the vectors' difference (default: 0.1)"),
  steps: amount("steps", "Number of steps (default: 150)"),
  pairs: amount("pairs", "Unrelated pairs to compare with (default: 100)"),
  seed,
};
const vectorFile = Argument.String("file").pipe(
  Argument.withDescription("Two vectors, each on a line of numbers, or a JSON array of both (default: random vectors)"),
  Argument.optional,
  Argument.map(Option.getOrUndefined),
);

const vectors = Command.make(
  "vectors",
  { file: vectorFile, ...vectorFlags, json },
  ({ file, json: isJson, ...asked }) =>
    runAndPrint(isJson, async () => {
      const { studyVectors } = await import("../features/por/vector-study.ts");
      const { readVectors } = await import("../features/por/read-inputs.ts");
      const { vectorAnswer } = await import("./por-text.ts");
      const pair = file !== undefined ? { pair: readVectors(file) } : {};
      const study = studyVectors({ ...withoutUndefined(asked), ...pair });
      return { study, answer: vectorAnswer(study) };
    }),
).pipe(Command.withDescription("Align two vectors and check whether their coherence indicates a match"));

const gainFiles = {
  solo: argument("solo", "The answers of one model, as run_solo.py writes them"),
  turns: argument("turns", "The answers of two alternating models, as run_resonance_two_model.py writes them"),
};

const gain = Command.make("gain", { ...gainFiles, json }, ({ solo, turns, json: isJson }) =>
  runAndPrint(isJson, async () => {
    const { studyGain } = await import("../features/por/gain-study.ts");
    const { readSoloAnswers: readSolo, readTurnsAnswers: readTurns } = await import("../features/por/read-inputs.ts");
    const { gainAnswer } = await import("./por-text.ts");
    const study = studyGain(readSolo(solo), readTurns(turns));
    return { study, answer: gainAnswer(study) };
  }),
).pipe(Command.withDescription("Compute the published PoR-Gain of two alternating models over one"));

export const por = Command.make("por").pipe(
  Command.withDescription("Run the published Proof-of-Resonance engine and interpret its figures"),
  Command.withSubcommands([chain, vectors, gain]),
);

function withoutUndefined<Asked extends object>(asked: Asked) {
  const entries = Object.entries(asked).filter(([, value]) => value !== undefined);
  return Object.fromEntries(entries) as { [Name in keyof Asked]?: NonNullable<Asked[Name]> };
}

/** Prints the study as JSON or as text. */
const runAndPrint = Effect.fnUntraced(function* (
  isJson: boolean,
  work: () => Promise<{ readonly study: object; readonly answer: import("./por-text.ts").PorAnswer }>,
) {
  const { logFailure } = yield* Effect.promise(() => import("./inspect-file.ts"));
  const { study, answer } = yield* Effect.tryPromise({
    try: work,
    catch: (error): Failure =>
      error instanceof Error && error.name === "QuestionError" ? wrongInput(error.message) : logFailure(error),
  });
  if (isJson) return yield* print(jsonText(study));
  const { formatPorAnswer: answerText } = yield* Effect.promise(() => import("./por-text.ts"));
  yield* print(answerText(answer, yield* terminalStyle));
});
