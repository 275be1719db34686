/** Compares the events and metrics of two runs. */

import { checkInstant } from "../../run/checkpoint/fork.ts";
import { InputError } from "../../run/input-error.ts";
import { correctionsSince } from "../../run/result/affected-results.ts";
import { TIE_SHUFFLE_NOTE } from "../../run/setup/assumptions.ts";
import { VERSION } from "../../run/version.ts";
import type { CommandResult, OnStage } from "../command-result.ts";
import { prepareRun, runPart, scenariosOf, storedVersion } from "../simulation/index.ts";
import { ComparedRun, compareRuns, type Pair } from "./compare-runs.ts";
import { type DiffResult, type DigestDrift, diffAnswer, diffDocument } from "./diff-answer.ts";

interface DiffOptions {
  /** Scenario files, result folders or checkpoints. */
  readonly runs: Pair<string>;
  /** Overrides for each: "path=value". */
  readonly set: Pair<readonly string[]>;
  /** `undefined`: all protocols in common. */
  readonly protocol: string | undefined;
  readonly context: number;
  /** Simulation time at which the comparison starts; `undefined`: 0. */
  readonly fromUs?: number | undefined;
}

/** Compares two runs; fails unless they have the same nodes, protocols, events and metrics. */
export function diffRuns({ runs, set, protocol, context, fromUs }: DiffOptions, onStage: OnStage): CommandResult {
  const check = (durationUs: number) => fromUs === undefined || checkInstant(fromUs, durationUs);
  const sides = [prepareRun(runs[0], set[0], onStage, check), prepareRun(runs[1], set[1], onStage, check)] as const;
  const names = sides.map(({ built }) => built.protocols.map(({ name }) => name));
  const common = names[0].filter((name) => names[1].includes(name));
  const selected = protocol === undefined ? common : common.filter((name) => name === protocol);
  if (selected.length === 0) {
    const lists = sides.map(({ path }, i) => `${path} has ${names[i].join(", ")}`).join("; ");
    const what = protocol === undefined ? "no protocol" : `no protocol ${protocol}`;
    throw new InputError(`The runs have ${what} in common: ${lists}.`);
  }
  const comparisons = selected.map((name, i) => {
    const pair = sides.map(
      ({ built }) => new ComparedRun(built, built.protocols.find((protocol) => protocol.name === name)!),
    );
    const steps = compareRuns(pair[0], pair[1], { context, fromUs });
    return { protocol: name, ...runPart(steps, i, selected.length, onStage) };
  });
  const only = ([0, 1] as const).map((i) =>
    protocol === undefined ? names[i].filter((name) => !common.includes(name)) : [],
  ) as unknown as Pair<readonly string[]>;
  const drifts = sides.flatMap((side, i) => (set[i].length > 0 ? [] : findDrifts(side, comparisons, i)));
  const storedBy: Pair<string | null> = [storedVersion(sides[0].run) ?? null, storedVersion(sides[1].run) ?? null];
  const changes = [
    ...new Set(sides.flatMap(({ run }, i) => correctionsSince(storedBy[i] ?? VERSION, scenariosOf(run)))),
  ];
  const result = { runs, storedBy, changes, drifts, only, comparisons };
  const unmatched = [...only, ...comparisons.flatMap((comparison) => comparison.only)].flat();
  const isSame =
    unmatched.length === 0 &&
    comparisons.every(({ first, metrics }) => first === undefined && (metrics ?? []).length === 0);
  const isShuffled = sides[0].built.world.tieShuffle !== sides[1].built.world.tieShuffle;
  const notes = isShuffled && !isSame ? [TIE_SHUFFLE_NOTE] : [];
  return { data: diffDocument(result, isSame), answer: diffAnswer(result, notes), failure: isSame ? undefined : [] };
}

/** Protocols whose stored digests this version does not reproduce. */
function findDrifts(
  { path, run }: ReturnType<typeof prepareRun>,
  comparisons: DiffResult["comparisons"],
  side: number,
): DigestDrift[] {
  const { manifest } = run;
  if (manifest === undefined) return [];
  return comparisons.flatMap(({ protocol, digests }) => {
    const stored = manifest.digests[protocol] ?? "none";
    const found = digests[side];
    return stored === found ? [] : [{ run: path, protocol, stored, found, storedBy: manifest.version }];
  });
}
