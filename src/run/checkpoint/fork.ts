/**
 * Forks: runs whose seed, sensors or protocol settings change at a given time.
 * No state is copied. A fork is part of the run's description, so a forked run starts from time 0 like any other and is identical up to the
 * fork by construction.
 */

import { jointOf } from "../../../models/base/joint-samples.ts";
import type { SampleSymbols } from "../../../models/base/symbolic-samples.ts";
import type { SensorSeries, SharedEpisode, Subjects } from "../../../models/sensor/sensor.ts";
import type { WorldChange } from "../../../sim/world-change.ts";
import type { NodeSpec, WorldSpec } from "../../../sim/world-spec.ts";
import { findCustomKind, findRules, redefines } from "../../scenario/custom-kinds.ts";
import { REDEFINABLE_SETTINGS } from "../../scenario/description.ts";
import { scenarioOfProtocols } from "../../scenario/network-overrides.ts";
import { quantityText } from "../../scenario/quantity.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { SetupError } from "../base/setup-error.ts";
import { buildEvaluationSetup } from "../plan/evaluation-setup.ts";
import { type BuiltScenario, build, joinParts } from "../setup/build.ts";
import { buildProtocol } from "../setup/protocol.ts";
import type { FileTexts } from "../site/file-texts.ts";

/**
 * Protocol settings that can change on a running node, because nothing in flight or negotiated depends on them. This excludes vector
 * packing, hop limits, the keep-alive sent in CONNECT, and the sizes of buffers that may be full.
 */
export const FORKABLE_SETTINGS = [
  "threshold",
  "delta",
  "filter.scope",
  "jitter",
  "qos",
  "decimals",
  "queueMessages",
  "inflightMessages",
  "responseTimeout",
  "reconnectMin",
  "reconnectMax",
] as const;

export type SettingPath = readonly string[];

/** What a fork changes. */
interface ForkChanges {
  readonly seed: boolean;
  readonly sensor: boolean;
  /** Names of the protocols whose settings change. */
  readonly protocols: readonly string[];
}

/**
 * Compares the settings before and after a fork.
 * @param readable the new settings in scenario-file form, for messages
 * @throws SetupError for the first setting that cannot change mid-run
 */
export function changesBetween(before: Settings, after: Settings, readable: unknown = after): ForkChanges {
  const paths = differingPaths(before, after).filter(([first]) => first !== "title");
  for (const path of paths) if (!canChange(path, after)) throw unchangeableError(path, readable);
  return {
    seed: paths.some(([first]) => first === "seed"),
    sensor: paths.some(([first]) => first === "sensor"),
    protocols: [...new Set(paths.flatMap(([first, name]) => (first === "protocols" ? [name] : [])))],
  };
}

/** Paths of the leaf settings that differ, in the order of `before`. */
function differingPaths(before: unknown, after: unknown, path: SettingPath = []): SettingPath[] {
  if (!isGroup(before) || !isGroup(after)) return Object.is(before, after) ? [] : [path];
  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...names].flatMap((name) => differingPaths(before[name], after[name], [...path, name]));
}

/** A node's memory fits only its own image, and its next console line is already scheduled. */
const FIXED_GUEST_SETTINGS = ["firmware", "gatewayFirmware", "console"];

function canChange([first, name, ...inner]: SettingPath, { protocols }: Settings): boolean {
  if (first === "protocols") {
    // Nodes of user-defined protocols are recreated with the new settings.
    const customKind = findCustomKind("protocol", protocols[name]?.kind);
    if (REDEFINABLE_SETTINGS.includes(inner[0])) return redefines(customKind?.model, inner[0]);
    // A node's state fits only the module that made it.
    if (inner[0] === "rules" && findRules(protocols[name])) return ![undefined, "kind", "from"].includes(inner[1]);
    const isCustom = inner.length > 0 && customKind !== undefined;
    return isCustom
      ? !["kind", "from", "encoder", ...(customKind.isGuest ? FIXED_GUEST_SETTINGS : [])].includes(inner[0])
      : FORKABLE_SETTINGS.some((setting) => setting === inner.join("."));
  }
  return first === "seed" || first === "sensor";
}

function unchangeableError(path: SettingPath, readable: unknown): SetupError {
  const value = path.reduce<unknown>((at, name) => (isGroup(at) ? at[name] : undefined), readable);
  const isUnset = value === undefined || value === null;
  return new SetupError(
    path,
    isUnset ? "nothing" : isGroup(value) ? "other settings" : String(value),
    "the value the run started with",
    `a fork may change the seed, the sensor, the parameters of a module, and the protocol settings ${FORKABLE_SETTINGS.join(", ")}`,
  );
}

function isGroup(value: unknown): value is { readonly [name: string]: unknown } {
  return typeof value === "object" && value !== null;
}

/** Joins one series before `atUs` with another from then on. Alarm windows are cut at the joint. Both series must use the same symbols. */
export function splicedSeries(before: SensorSeries, atUs: number, after: SensorSeries): SensorSeries {
  const cut = before.countBefore(atUs);
  const skipped = after.countBefore(atUs);
  return {
    count: cut + after.count - skipped,
    clockRate: before.clockRate ?? after.clockRate,
    timeUs: (ordinal) => (ordinal < cut ? before.timeUs(ordinal) : after.timeUs(ordinal - cut + skipped)),
    countBefore: (timeUs) =>
      timeUs <= atUs ? before.countBefore(timeUs) : cut + Math.max(0, after.countBefore(timeUs) - skipped),
    read(from, to, values, labels) {
      const first = Math.max(0, Math.min(to, cut) - from);
      if (first > 0) before.read(from, from + first, values, labels);
      if (first < to - from)
        after.read(from + first - cut + skipped, to - cut + skipped, values.subarray(first), labels.subarray(first));
    },
    windows: splicedWindows(before.windows, atUs, after.windows),
    hasEpisodes: before.hasEpisodes && after.hasEpisodes,
    ...(before.sharedEpisodes && {
      sharedEpisodes: splicedEpisodes(before.sharedEpisodes, atUs, after.sharedEpisodes),
    }),
    ...(before.texts && { texts: before.texts }),
    ...(before.quantities && { quantities: before.quantities }),
    ...(before.signal && { signal: before.signal }),
    ...((before.subjects ?? after.subjects) && {
      // A signal's subjects are its states, which both series share.
      subjects: before.signal
        ? { ...before.subjects!, at: (k) => (k < cut ? before.subjects!.at(k) : after.subjects!.at(k - cut + skipped)) }
        : splicedSubjects(before.subjects, cut, after.subjects, skipped),
    }),
  };
}

/** Above any log's subject count; the second series' subjects start here. */
const SECOND_SUBJECT_BASE = 2 ** 30;

/** Events are cut at the joint. A series without subjects has no events. */
function splicedSubjects(
  before: Subjects | undefined,
  cut: number,
  after: Subjects | undefined,
  skipped: number,
): Subjects {
  const offsetSubject = (subject: number) => (subject > 0 ? SECOND_SUBJECT_BASE + subject : 0);
  return {
    sharedWithinUs: before?.sharedWithinUs,
    at: (ordinal) =>
      ordinal < cut ? (before?.at(ordinal) ?? 0) : offsetSubject(after?.at(ordinal - cut + skipped) ?? 0),
    ...((before?.isAllClear ?? after?.isAllClear) && {
      isAllClear: (ordinal: number) =>
        (ordinal < cut ? before?.isAllClear?.(ordinal) : after?.isAllClear?.(ordinal - cut + skipped)) ?? false,
    }),
    nameOf: (subject) =>
      (subject < SECOND_SUBJECT_BASE ? before?.nameOf(subject) : after?.nameOf(subject - SECOND_SUBJECT_BASE)) ?? "",
    isAbout(text, subject, written) {
      if (subject >= SECOND_SUBJECT_BASE) return after?.isAbout(text, subject - SECOND_SUBJECT_BASE, written) ?? false;
      const matchesBefore = before?.isAbout(text, subject, written) ?? subject === 0;
      return matchesBefore || (subject === 0 && (after?.isAbout(text, 0) ?? true));
    },
  };
}

/** Shared episodes are cut at the joint, like windows. */
function splicedEpisodes(
  before: readonly SharedEpisode[],
  atUs: number,
  after: readonly SharedEpisode[] = [],
): SharedEpisode[] {
  return [
    ...before.flatMap((episode) =>
      episode.startUs < atUs ? [{ ...episode, endUs: Math.min(episode.endUs, atUs) }] : [],
    ),
    ...after.flatMap(({ id, startUs, endUs }) =>
      endUs > atUs ? [{ id: `${atUs}:${id}`, startUs: Math.max(startUs, atUs), endUs }] : [],
    ),
  ];
}

type AlarmWindows = NonNullable<SensorSeries["windows"]>;

/** A series without windows contributes none; `undefined` if neither has any. */
function splicedWindows(
  before: AlarmWindows | undefined,
  atUs: number,
  after: AlarmWindows | undefined,
): SensorSeries["windows"] {
  if (before === undefined && after === undefined) return undefined;
  return [
    ...(before ?? []).flatMap(([from, to]) => (from < atUs ? [[from, Math.min(to, atUs)] as const] : [])),
    ...(after ?? []).flatMap(([from, to]) => (to > atUs ? [[Math.max(from, atUs), to] as const] : [])),
  ];
}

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
    built = applyFork(built, before, fork, text);
    before = fork.scenario;
  }
  return built;
}

/** @param before the scenario just before the fork */
function applyFork(built: BuiltScenario, before: Scenario, fork: Fork, text: FileTexts): BuiltScenario {
  if (built.life !== undefined)
    throw new SetupError(
      ["lifetime"],
      "followed, in a forked run",
      "projected",
      "a followed life starts again from the beginning, and would miss the fork; run the changed scenario as a whole",
    );
  if (built.parts !== undefined) {
    const parts = built.parts.map((part) => applyFork(part, before, fork, text));
    return { ...joinParts(built.scenario, parts), diagnostics: built.diagnostics };
  }
  const { world, audience, members } = built;
  const { atUs, scenario: after } = fork;
  checkInstant(atUs, world.durationUs);
  const changes = changesBetween(before.settings, after.settings, after.readable);
  const rebuilt = changes.seed || changes.sensor ? buildForkedSensors(built, fork, text) : undefined;
  const nodes = rebuilt ? spliceSensors(world.nodes, atUs, rebuilt.world.nodes) : world.nodes;
  const steady = built.steady?.map((stage, index) => ({
    ...stage,
    world: (waitUs: number): WorldSpec => {
      const spec = stage.world(waitUs);
      return rebuilt
        ? { ...spec, nodes: spliceSensors(spec.nodes, atUs, rebuilt.steady![index].world(waitUs).nodes) }
        : spec;
    },
  }));
  // The encoder, and the seed that selects the evaluated subscribers, do not change.
  const { seed, encoder } = built.scenario.settings;
  const protocols = built.protocols.map((protocol) => {
    if (protocol.protocol.hasNoSnapshots && changes.protocols.includes(protocol.name))
      throw new SetupError(
        ["protocols", protocol.name],
        "other settings",
        "the same",
        "a running program cannot be copied",
      );
    const change: WorldChange = {
      atUs,
      ...(changes.seed && { seed: after.settings.seed }),
      ...(changes.protocols.includes(protocol.name) && {
        protocol: buildProtocol(built, protocol.name, {
          ...scenarioOfProtocols(after, [protocol.name]).settings,
          encoder,
        }).protocol,
      }),
    };
    if (protocol.protocol.routes === "none" && change.protocol?.needs?.routes)
      throw new SetupError(
        ["protocols", protocol.name],
        "settings that need routes",
        "settings that need none, since the run began without routing",
        "start a new run with them",
      );
    if (change.protocol !== undefined && change.protocol.usesPhy !== protocol.protocol.usesPhy)
      throw new SetupError(["protocols", protocol.name], "another usesPhy", "the same", "a run cannot change its MAC");
    return { ...protocol, changes: [...protocol.changes, change] };
  });
  const sampled = { nodes, durationUs: world.durationUs, samplePeriodUs: audience.samplePeriodUs };
  return {
    ...built,
    world: { ...world, nodes },
    steady,
    ...(nodes !== world.nodes && { surveyedWorld: undefined }),
    protocols,
    audience: nodes === world.nodes ? audience : buildEvaluationSetup(audience.rules, sampled, members, seed),
    assumptions: [...built.assumptions, ...describeFork(before.settings, fork)],
    lastFork: after,
  };
}

/** @throws SetupError unless the time lies strictly within the run */
export function checkInstant(atUs: number, durationUs: number): void {
  if (atUs > 0 && atUs < durationUs) return;
  const expected = `more than the requested time, ${quantityText("time", atUs)}`;
  throw new SetupError(["duration"], quantityText("time", durationUs), expected, "choose a time within the run");
}

/** Builds the scenario with a fork's sensor data; the sampling times drawn at the start are kept. */
function buildForkedSensors(
  { scenario, audience, context }: BuiltScenario,
  fork: Fork,
  text: FileTexts,
): BuiltScenario {
  const { sensor, seed } = fork.scenario.settings;
  if (scenario.sensorUnit !== fork.scenario.sensorUnit) {
    const found = `values in ${fork.scenario.sensorUnit ?? "no unit"}`;
    throw new SetupError(["sensor"], found, `values in ${scenario.sensorUnit ?? "no unit"}, as at the beginning`);
  }
  if (context.signal !== undefined && differingPaths(scenario.settings.sensor, sensor).length > 0) {
    const hint = "models are trained on its windows; another seed moves each node to another part of the recordings";
    throw new SetupError(["sensor"], "other settings", "the sensor of the beginning", hint);
  }
  const rebuilt = build({ ...scenario, settings: { ...scenario.settings, sensor } }, text, seed);
  if (rebuilt.audience.samplePeriodUs !== audience.samplePeriodUs) {
    throw new SetupError(
      ["sensor"],
      `a sample every ${quantityText("time", rebuilt.audience.samplePeriodUs)}`,
      `one every ${quantityText("time", audience.samplePeriodUs)}, as at the beginning`,
    );
  }
  requireSameSymbols(context, rebuilt.context);
  return rebuilt;
}

/** Gives nodes the sensor data of their namesakes from a time on. */
function spliceSensors(nodes: readonly NodeSpec[], atUs: number, later: readonly NodeSpec[]): NodeSpec[] {
  const series = new Map(later.map((node) => [node.name, node]));
  return nodes.map((node) => {
    const { sensor: after, otherSensors: othersAfter } = series.get(node.name) ?? {};
    if (node.sensor === undefined) return node;
    if (after === undefined) throw new SetupError(["sensor"], `no data of ${node.name}`, "data of every node");
    if ((node.sensor.sharedEpisodes === undefined) !== (after.sharedEpisodes === undefined))
      throw new SetupError(
        ["sensor", "episode", "radius"],
        "a radius in only a part of the run",
        "one throughout, or none",
      );
    if (node.sensor.subjects?.sharedWithinUs !== after.subjects?.sharedWithinUs)
      throw new SetupError(["sensor", "sharedWithin"], "a change during the run", "one value throughout, or none");
    const otherSensors = node.otherSensors?.map((other, i) => splicedSeries(other, atUs, othersAfter![i]));
    return { ...node, sensor: splicedSeries(node.sensor, atUs, after), ...(otherSensors && { otherSensors }) };
  });
}

/**
 * Encoders and receivers need symbols to keep their meaning for the whole run.
 * @throws SetupError if they would not
 */
function requireSameSymbols(before: SampleSymbols, after: SampleSymbols): void {
  const symbolKey = ({ texts, quantities, signal }: SampleSymbols) =>
    JSON.stringify([texts?.texts, jointOf({ quantities }) ? undefined : quantities?.all, signal?.states]);
  if (symbolKey(before) === symbolKey(after)) return;
  const kindOf = ({ texts, quantities, signal }: SampleSymbols) =>
    texts ? "texts" : quantities ? "several quantities" : signal ? "windows" : "single readings";
  const found = kindOf(after);
  const expected = kindOf(before);
  throw new SetupError(["sensor"], found === expected ? `other ${found}` : found, `the ${expected} of the beginning`);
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
