/**
 * Forks: runs whose seed, sensors or protocol settings change at a given time.
 * No state is copied. A fork is part of the run's description, so a forked run starts from time 0 like any other and is identical up to the
 * fork by construction.
 */

import type { SampleSymbols } from "../../../sim/base/symbols.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import type { NodeSpec } from "../../../sim/world-spec.ts";
import { quantityText } from "../../scenario/quantity.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { buildEvaluationSetup } from "../beliefs/built-audience.ts";
import { type BuiltScenario, build } from "../build/build.ts";
import type { FileTexts } from "../build/file-texts.ts";
import { type BuiltProtocol, buildProtocol } from "../build/protocol.ts";
import { SetupError } from "../build/setup-error.ts";
import { type ForkChanges, changesBetween, differingPaths } from "./changed-settings.ts";
import { splicedSeries } from "./spliced-series.ts";

/** The settings from a given time on. */
export interface Fork {
  /** Simulation time, above 0. */
  readonly atUs: number;
  /** A complete scenario. */
  readonly scenario: Scenario;
}

/**
 * Builds a run with its forks, given in time order.
 * @param text reads the files that any of the scenarios names
 * @throws SetupError for inconsistent settings, or ones that cannot change mid-run
 */
export function buildForked(scenario: Scenario, text: FileTexts, forks: readonly Fork[]): BuiltScenario {
  let built = build(scenario, text);
  let before = scenario;
  for (const fork of forks) {
    built = applyFork(built, { scenario, before, fork, text });
    before = fork.scenario;
  }
  return built;
}

interface ForkContext {
  /** At the start of the run. */
  readonly scenario: Scenario;
  /** Just before the fork. */
  readonly before: Scenario;
  readonly fork: Fork;
  readonly text: FileTexts;
}

function applyFork(built: BuiltScenario, forking: ForkContext): BuiltScenario {
  const { scenario, before, fork } = forking;
  checkInstant(fork.atUs, built.world.durationUs);
  const changes = changesBetween(before.settings, fork.scenario.settings, fork.scenario.readable);
  const assumptions = [...built.assumptions, ...describeFork(before.settings, fork)];
  const nodes = changes.seed || changes.sensor ? forkSensors(built, forking) : built.world.nodes;
  const { durationUs } = built.world;
  const judged = { seed: scenario.settings.seed, nodes, durationUs, members: built.members };
  const { rules, samplePeriodUs } = built.audience;
  return {
    ...built,
    world: { ...built.world, nodes },
    protocols: forkProtocols(built, changes, forking),
    audience: nodes === built.world.nodes ? built.audience : buildEvaluationSetup(rules, { ...judged, samplePeriodUs }),
    assumptions,
    lastFork: fork.scenario,
  };
}

/** @throws SetupError unless the time lies strictly within the run */
export function checkInstant(atUs: number, durationUs: number): void {
  if (atUs > 0 && atUs < durationUs) return;
  const given = `more than the instant asked for, ${quantityText("time", atUs)}`;
  throw new SetupError(
    ["duration"],
    quantityText("time", durationUs),
    given,
    "name an instant between 0 s and the end",
  );
}

/** Splices in the new sensor data; the sampling times drawn at the start are kept. */
function forkSensors({ world, audience, context }: BuiltScenario, { scenario, fork, text }: ForkContext): NodeSpec[] {
  const { sensor, seed } = fork.scenario.settings;
  if (scenario.sensorUnit !== fork.scenario.sensorUnit) {
    const found = `values in ${fork.scenario.sensorUnit ?? "no unit"}`;
    throw new SetupError(["sensor"], found, `values in ${scenario.sensorUnit ?? "no unit"}, as at the beginning`);
  }
  const other = build({ ...scenario, settings: { ...scenario.settings, sensor } }, text, seed);
  if (other.audience.samplePeriodUs !== audience.samplePeriodUs) {
    throw new SetupError(
      ["sensor"],
      `a sample every ${quantityText("time", other.audience.samplePeriodUs)}`,
      `one every ${quantityText("time", audience.samplePeriodUs)}, as at the beginning`,
    );
  }
  requireSameSymbols(context, other.context);
  const series = new Map(other.world.nodes.map((node) => [node.name, node.sensor]));
  return world.nodes.map((node) => {
    const after = series.get(node.name);
    if (node.sensor === undefined) return node;
    if (after === undefined) throw new SetupError(["sensor"], `no data of ${node.name}`, "data of every node");
    return { ...node, sensor: splicedSeries(node.sensor, fork.atUs, after) };
  });
}

/**
 * Encoders and receivers need symbols to keep their meaning for the whole run.
 * @throws SetupError if they would not
 */
function requireSameSymbols(before: SampleSymbols, after: SampleSymbols): void {
  const meaningOf = ({ texts, quantities }: SampleSymbols) => JSON.stringify([texts?.texts, quantities?.all]);
  if (meaningOf(before) === meaningOf(after)) return;
  const kindOf = ({ texts, quantities }: SampleSymbols) =>
    texts !== undefined ? "texts" : quantities !== undefined ? "several quantities" : "single readings";
  const [found, expected] = [kindOf(after), kindOf(before)];
  throw new SetupError(["sensor"], found === expected ? `other ${found}` : found, `the ${expected} of the beginning`);
}

/** Adds the fork's change to each protocol. Encoders do not change. */
function forkProtocols(built: BuiltScenario, changes: ForkChanges, { scenario, fork }: ForkContext): readonly BuiltProtocol[] {
  const { atUs } = fork;
  const { seed, protocols } = fork.scenario.settings;
  return built.protocols.map((one) => {
    const isOther = changes.protocols.includes(one.name);
    const { encoder } = scenario.settings;
    const change: WorldChange = {
      atUs,
      ...(changes.seed && { seed }),
      ...(isOther && { protocol: buildProtocol(built, one.name, { protocols, encoder }).protocol }),
    };
    return { ...one, changes: [...one.changes, change] };
  });
}

function describeFork(before: Settings, { atUs, scenario }: Fork): string[] {
  const paths = differingPaths(before, scenario.settings).filter(([first]) => first !== "title");
  if (paths.length === 0) return [];
  const names = paths.map((path) => path.join("."));
  const shown = names.includes("seed")
    ? names.map((name) => (name === "seed" ? `seed (${scenario.settings.seed} instead of ${before.seed})` : name))
    : names;
  return [`Changed from ${quantityText("time", atUs)} on: ${shown.join(", ")}.`];
}
