/** Constructors for flags and arguments, and the flags that several commands share. */
import * as Argument from "effect/cli/Argument";
import type { Command } from "effect/cli/Command";
import * as Flag from "effect/cli/Flag";
import * as Effect from "effect/Effect";
import * as Option from "effect/Option";
import { BACKENDS, type Backend } from "../../models/encoder/text-encoder.ts";
import type { SourceKind } from "../features/run/backend.ts";
import { attempt, type Failure, wrongInput } from "./failure.ts";
import { printToStderr } from "./terminal.ts";

/** The parsed values of a set of flags and arguments. */
export type FlagValues<Flags extends Command.Config> = Command.Config.Infer<Flags>;

/** A required positional argument. */
export function argument(name: string, description: string) {
  return Argument.String(name).pipe(Argument.withDescription(description));
}

/** Makes a flag optional; its value is then `undefined`. */
export function optional<A>(flag: Flag.Flag<A>, description: string): Flag.Flag<A | undefined> {
  return flag.pipe(Flag.withDescription(description), Flag.optional, Flag.map(Option.getOrUndefined));
}

/** An optional string flag, shown as `metavar` in the help. */
export function textFlag(name: string, metavar: string, description: string) {
  return optional(Flag.String(name).pipe(Flag.withMetavar(metavar)), description);
}

/** An optional integer flag, shown as `metavar` in the help. */
export function intFlag(name: string, metavar: string, description: string) {
  return optional(Flag.Int(name).pipe(Flag.withMetavar(metavar)), description);
}

/** A repeatable string flag. */
export function listFlag(name: string, metavar: string, description: string) {
  return Flag.String(name).pipe(Flag.withMetavar(metavar), Flag.withDescription(description), Flag.atLeast(0));
}

/** A boolean flag, false by default. */
export function switchFlag(name: string, description: string) {
  return Flag.Boolean(name).pipe(Flag.withDescription(description), Flag.withDefault(false));
}

export const file = argument("file", "The scenario file (YAML)");

export const set = listFlag(
  "set",
  "path=value",
  'Override a setting, e.g. --set "nodes.count=50"; may be given several times',
);

export const backend = optional(
  Flag.Literals("backend", BACKENDS),
  "Back end of neural encoders: wasm (default; bit-identical on every machine) or native (faster; needs @tensorflow/tfjs-node)",
);

/** The `--set` overrides, followed by those that `--backend` implies. */
export function changesOf(
  options: { readonly file: string; readonly set: readonly string[]; readonly backend?: Backend | undefined },
  kind: SourceKind = "file",
): Effect.Effect<readonly string[], Failure> {
  const { file, set, backend } = options;
  if (backend === undefined) return Effect.succeed(set);
  return attempt(async () => [
    ...set,
    ...(await import("../features/run/backend.ts")).backendChanges(backend, { file, set }, kind),
  ]);
}

export const json = switchFlag("json", "Print one JSON document");

export const withLog = switchFlag(
  "with-log",
  "Put the log's readings, texts and node names on the page, and embed all input files, so that it simulates without asking for them",
);

/** Numbers that are written like the values of a sweep: "1,2,3" or "1..10". */
const SEED_LIST = /^\d+(\s*(,|\.\.)\s*\d+)+$/;

/** `--seed`. Any text is a valid seed, so a list gets only a warning. */
export function seedFlag(description: string): Flag.Flag<string | undefined> {
  return Flag.mapEffect(textFlag("seed", "seed", description), (seed) => {
    const warning = `Warning: --seed takes one seed, so "${seed}" is its name, and not a list. For several seeds, give their number to sweep --seeds.`;
    return Effect.as(SEED_LIST.test(seed ?? "") ? printToStderr(warning) : Effect.void, seed);
  });
}

export const seed = seedFlag("Use this seed instead of the scenario's");

/**
 * Parses a time flag into µs; `undefined` if it is not given.
 * @param flag its name in error messages
 * @param allowsZero for the start of a window, which may be the start of the run
 */
export const parseTimeFlag = Effect.fnUntraced(function* (flag: string, text: string | undefined, allowsZero = false) {
  if (text === undefined) return undefined;
  const { expectedQuantity, parseQuantity } = yield* Effect.promise(() => import("../scenario/quantity.ts"));
  const parsed = parseQuantity("time", text);
  if (parsed.ok && (parsed.value > 0 || (allowsZero && parsed.value === 0))) return parsed.value;
  const expected = parsed.ok ? "a time above 0" : (parsed.fault.expected ?? expectedQuantity("time"));
  const hint = parsed.ok || parsed.fault.hint === undefined ? "" : ` (${parsed.fault.hint})`;
  return yield* wrongInput(`${flag} ${text}: expected ${expected}${hint}.`);
});

/** Parses "3/16". */
export function parseShard(text: string | undefined): Effect.Effect<{ part: number; of: number } | undefined, Failure> {
  if (text === undefined) return Effect.succeed(undefined);
  const [, part = 0, of = 0] = (/^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? []).map(Number);
  if (part >= 1 && part <= of) return Effect.succeed({ part, of });
  return Effect.fail(wrongInput(`--shard: found "${text}", expected PART/TOTAL, such as 3/16.`));
}

export const only = textFlag(
  "only",
  "protocols",
  "Run and check only these of the scenario's protocols, e.g. --only mqtt,resonance",
);

/** The protocols that `--only` names. */
export function parseOnly(flags: { readonly only?: string | undefined }): readonly string[] | undefined {
  return flags.only?.split(",").map((name) => name.trim());
}
