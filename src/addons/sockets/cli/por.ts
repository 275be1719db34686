/** `resonance por`: runs the published Proof-of-Resonance engine and interprets its figures. */
import * as Argument from "effect/cli/Argument";
import * as Command from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Option from "effect/Option";
import { argument, json, optional, textFlag } from "../../../cli/flags.ts";
import { runFeature } from "../../../cli/terminal.ts";

const feature = () => import("../por/index.ts");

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

const chain = Command.make("chain", { ...chainFlags, json }, ({ json, ...options }) =>
  runFeature(json, async () => {
    const { studyChains, chainAnswer } = await feature();
    const data = studyChains(withoutUndefined(options));
    return { data, answer: chainAnswer(data) };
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

const vectors = Command.make("vectors", { file: vectorFile, ...vectorFlags, json }, ({ file, json, ...options }) =>
  runFeature(json, async () => {
    const { studyVectors, readVectors, vectorAnswer } = await feature();
    const data = studyVectors(withoutUndefined({ ...options, pair: file === undefined ? file : readVectors(file) }));
    return { data, answer: vectorAnswer(data) };
  }),
).pipe(Command.withDescription("Align two vectors and check whether their coherence indicates a match"));

const gainFiles = {
  solo: argument("solo", "The answers of one model, as run_solo.py writes them"),
  turns: argument("turns", "The answers of two alternating models, as run_resonance_two_model.py writes them"),
};

const gain = Command.make("gain", { ...gainFiles, json }, ({ solo, turns, json }) =>
  runFeature(json, async () => {
    const { studyGain, readSoloAnswers, readTurnsAnswers, gainAnswer } = await feature();
    const data = studyGain(readSoloAnswers(solo), readTurnsAnswers(turns));
    return { data, answer: gainAnswer(data) };
  }),
).pipe(Command.withDescription("Compute the published PoR-Gain of two alternating models over one"));

export const por = Command.make("por").pipe(
  Command.withDescription("Run the published Proof-of-Resonance engine and interpret its figures"),
  Command.withSubcommands([chain, vectors, gain]),
);

function withoutUndefined<Options extends object>(options: Options) {
  const entries = Object.entries(options).filter(([, value]) => value !== undefined);
  return Object.fromEntries(entries) as { [Name in keyof Options]?: NonNullable<Options[Name]> };
}
