/** Fault injection: expands a scenario's `faults` into timed events. Their targets and times are drawn before the run. */

import { type Diagnostic, type DiagnosticCode, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { exponentialFromUniform } from "../../../models/base/maths.ts";
import { count } from "../../../models/base/number-format.ts";
import { deriveKey, type RngKey, streamKey, uniform } from "../../../models/base/random.ts";
import { isSymbolic } from "../../../models/base/symbolic-samples.ts";
import { faultsOfKind, isPowerFault, type WorldFault } from "../../../sim/faults/fault.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { formatExpected } from "../../scenario/expected-text.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import { MAXIMUM_TIME_US } from "../../scenario/units.ts";
import { SetupError } from "../base/setup-error.ts";
import { createTimePhrases, type DatedRun, findRunDates } from "../text/run-dates.ts";
import { dateToInterval, parseTime } from "../text/time-parser.ts";
import type { DrawnFault, FaultSettings } from "./drawn-fault.ts";
import { nodesNamed, type SelectableNetwork, selectNodes } from "./node-selectors.ts";

/** The network into which faults are injected. */
type FaultTargetWorld = Pick<WorldSpec, "seed" | "durationUs" | "nodes"> & Omit<SelectableNetwork, "nodes">;

/** Index of the draw that rounds a fractional node count; draw 0 is the time. */
const ROUNDING_DRAW = 1;

/** Picks the affected nodes. Draws are keyed by name, so adding a node changes no other's draw. */
function pickTargets(
  candidates: readonly number[],
  pick: FaultSettings["pick"],
  key: RngKey,
  { nodes }: Pick<FaultTargetWorld, "nodes">,
): readonly number[] {
  if (pick === undefined) return candidates;
  const expectedCount = pick < 1 ? pick * candidates.length : pick;
  const fraction = expectedCount - Math.floor(expectedCount);
  const count = Math.floor(expectedCount) + (uniform(key, ROUNDING_DRAW) < fraction ? 1 : 0);
  const draws = candidates.map((node) => ({ node, draw: uniform(deriveKey(key, nodes[node].name), 0) }));
  const chosen = draws.sort((a, b) => a.draw - b.draw).slice(0, count);
  return chosen.map(({ node }) => node).sort((a, b) => a - b);
}

/** Lets an outage lose the memory if any of its overlapping faults does, whichever ends last. Changes the sorted faults in place. */
function spreadMemoryLoss(faults: readonly WorldFault[]): void {
  for (const ofNode of Map.groupBy(faults.filter(isPowerFault), ({ node }) => node).values()) {
    let inForce = 0;
    let keepsMemory = true;
    for (const fault of ofNode) {
      if (inForce === 0) keepsMemory = true;
      inForce += fault.kind === "down" ? 1 : -1;
      if (fault.kind === "down") continue;
      keepsMemory &&= fault.keepsMemory;
      Object.assign(fault, { keepsMemory });
    }
  }
}

/** One occurrence of a fault. */
export interface FaultOccurrence {
  /** Its index in the scenario's list. */
  readonly entry: number;
  readonly nodes: readonly number[];
  readonly atUs: number;
  readonly world: FaultTargetWorld;
}

/** The fields of a sensor fault that change no reading. */
export const HEALTHY_SENSOR = { isStuck: false, gain: 1, offset: 0, withinUs: 0, noise: 0 } as const;

function toWorldFaults(settings: FaultSettings, occurrence: FaultOccurrence): readonly WorldFault[] {
  const { nodes, atUs, world } = occurrence;
  if (settings.kind === "added") return [{ kind: "join", nodes, atUs, untilUs: atUs }];
  if (settings.kind === "uptime-wrap") return [{ kind: "uptime-wrap", nodes, atUs, untilUs: atUs }];
  const span = { nodes, atUs, untilUs: atUs + (settings.for ?? Number.POSITIVE_INFINITY) };
  switch (settings.kind) {
    case "down":
      return nodes.flatMap((node): WorldFault[] => {
        const { untilUs } = span;
        const down = { kind: "down", atUs, node, isForGood: settings.for === undefined } as const;
        if (untilUs >= world.durationUs) return [down];
        return [
          { ...down, untilUs },
          { kind: "up", atUs: untilUs, node, keepsMemory: settings.memory === "kept" },
        ];
      });
    case "jammed": {
      const { share, channels } = settings;
      if (channels !== undefined) requireChannels(occurrence);
      return [
        {
          kind: "loss",
          ...span,
          others: "all",
          isInwards: true,
          isOutwards: false,
          share,
          ...(channels && { channels }),
        },
      ];
    }
    case "partition": {
      const { from, way, share } = settings;
      const others = typeof from === "string" ? "rest" : nodesNamed(from, world);
      return [{ kind: "loss", ...span, others, isInwards: way !== "out", isOutwards: way !== "in", share }];
    }
    case "duplicated":
      return [{ kind: "arrivals", ...span, delayUs: 0, share: settings.share }];
    case "delayed":
      return [{ kind: "arrivals", ...span, delayUs: settings.by, share: settings.share }];
    case "sensor-stuck":
      requireSensors(occurrence);
      return [{ kind: "sensor", ...span, ...HEALTHY_SENSOR, isStuck: true }];
    case "sensor-noise":
      requireReadings(occurrence);
      return [{ kind: "sensor", ...span, ...HEALTHY_SENSOR, noise: settings.noise }];
    case "sensor-drift": {
      requireReadings(occurrence);
      const { offset, gain, within } = settings;
      return [{ kind: "sensor", ...span, ...HEALTHY_SENSOR, offset, gain, withinUs: within }];
    }
    case "babbling":
      return [{ kind: "babble", ...span, intervalUs: settings.interval }];
    case "replaying":
      return [{ kind: "replay", ...span, intervalUs: settings.interval, ageUs: settings.age }];
    case "corrupted":
      return [{ kind: "corrupt", ...span, share: settings.share }];
    case "clock": {
      const { ahead, behind, drift } = settings;
      if (ahead === behind && drift === 0) return [];
      const isSiteDrift = drift !== 0 && settings.recovery === "ignored";
      return [
        { kind: "clock", ...span, aheadUs: ahead - behind, driftPpm: drift, ...(isSiteDrift && { isSiteDrift }) },
      ];
    }
  }
}

function hasReadings({ nodes }: FaultTargetWorld): boolean {
  return nodes.some(({ sensor }) => sensor !== undefined && sensor.count > 0 && sensor.traffic === undefined);
}

/** @throws SetupError for generated traffic */
function requireSensors({ entry, world }: FaultOccurrence): void {
  if (world.nodes.some(({ sensor }) => sensor?.traffic !== undefined) && !hasReadings(world))
    throw new SetupError(
      ["faults", entry, "kind"],
      "a sensor fault with generated traffic",
      "a fault of nodes or links",
    );
}

/** @throws SetupError for texts or multi-quantity samples, to which nothing can be added */
function requireReadings(occurrence: FaultOccurrence): void {
  const { entry, world } = occurrence;
  requireSensors(occurrence);
  if (!world.nodes.some(({ sensor }) => sensor !== undefined && isSymbolic(sensor))) return;
  const hint = "sensor-stuck works with any sensor";
  throw new SetupError(["faults", entry, "kind"], "a fault of single readings", "one that fits the sensor", hint);
}

/** @throws SetupError unless the medium has numbered channels */
function requireChannels({ entry, world }: FaultOccurrence): void {
  if (findRadio(world.medium.kind)?.hasChannels) return;
  const found = "channels of IEEE 802.15.4, but another medium";
  const hint = "leave it out to jam all frames";
  throw new SetupError(["faults", entry, "channels"], found, "radio: ieee802154", hint);
}

/** Half speed. Our choice: with any `nodes.clockDrift`, a clock still runs forwards. */
const MIN_DRIFT_PPM = -500_000;

/** @throws SetupError if faults slow a clock too much; the drifts of overlapping ones add up */
function requireRunningClocks(faults: readonly WorldFault[], { nodes }: FaultTargetWorld): void {
  const steps = faultsOfKind(faults, "clock").flatMap((fault) =>
    fault.driftPpm < 0 ? [fault, { ...fault, atUs: fault.untilUs, driftPpm: -fault.driftPpm }] : [],
  );
  const sumsPpm = nodes.map(() => 0);
  for (const step of steps.sort((a, b) => a.atUs - b.atUs || b.driftPpm - a.driftPpm))
    for (const node of step.nodes) {
      sumsPpm[node] += step.driftPpm;
      if (sumsPpm[node] >= MIN_DRIFT_PPM) continue;
      const found = `a total drift of ${sumsPpm[node]} ppm at ${nodes[node].name}`;
      throw new SetupError(["faults"], found, `at least ${MIN_DRIFT_PPM} ppm`);
    }
}

/** Limit per entry. Our choice: one a minute for half a year. */
const MAX_OCCURRENCES = 250_000;
/** Limit on the nodes that all occurrences hit together. Our choice: 40 for each of those occurrences. */
const MAX_HITS = 10_000_000;
/** Index of the draw for an occurrence's time. */
const TIME_DRAW = 0;

/** A fault at a fixed time within the run. It happens once in a life. */
export interface SingleFault {
  readonly atUs: number;
  /** `Infinity` if it is permanent. */
  readonly untilUs: number;
  /** Whether it takes nodes or links away. */
  readonly isLoss: boolean;
}

/** Selects the single faults that hold in a later part of the life. They never end, and the others are left out. */
export interface FaultStage {
  /** The duration of the ordinary run, in which they begin. */
  readonly ordinaryUs: number;
  /** They last at least until this time. */
  readonly untilUs: number;
  /** They are moved forward to begin by this time. */
  readonly startedByUs: number;
}

const lengthUsOf = (fault: FaultSettings): number => ("for" in fault ? fault.for : undefined) ?? Infinity;

function isLoss(fault: FaultSettings): boolean {
  if (fault.kind === "jammed") return fault.share === 1 && fault.channels === undefined;
  return fault.kind === "down" || fault.kind === "partition";
}

/**
 * Draws all faults of a scenario, in time order.
 * @throws SetupError if an entry has no time, occurs too often, or names an invalid region
 */
export function buildFaults(scenario: Scenario, world: FaultTargetWorld, stage?: FaultStage) {
  const { settings, readable } = scenario;
  const key = streamKey(world.seed, "faults");
  const length = settings.lifetime?.kind === "followed" ? "lifetime.horizon" : "duration";
  const faults: WorldFault[] = [];
  // A followed life draws years of faults, and never lists them. Printing their times would take most of its set-up.
  const drawn: (() => DrawnFault)[] = [];
  const diagnostics: Diagnostic[] = [];
  const disturbances: Disturbance[] = [];
  const singleFaults: SingleFault[] = [];
  const struckEntries = new Set<number>();
  let hits = 0;
  for (const [entry, written] of (settings.faults ?? []).entries()) {
    const fault = stage === undefined ? written : faultInStage(written, entry, stage, { scenario, world });
    if (fault === undefined) continue;
    // Beside sensors, the senders of commands have no readings to falsify.
    const needsSensor = fault.kind.startsWith("sensor-") && hasReadings(world);
    const candidates = selectNodes(fault.who, world, ["faults", entry, "who"]).filter(
      (node) => !needsSensor || world.nodes[node].destinations === undefined,
    );
    const occurrences = scheduleFaults(fault, deriveKey(key, `${entry}`), entry, { scenario, world });
    const drawnBefore = drawn.length;
    const { pick, every, ...fixed } = (readable.faults as readonly FreeSettings[])[entry];
    const hitsBefore = hits;
    for (const { atUs, key } of occurrences) {
      const nodes = pickTargets(candidates, fault.pick, key, world);
      // Each occurrence of an entry picks about as many nodes as its first.
      if (hits === hitsBefore) hits += nodes.length * occurrences.length;
      if (hits > MAX_HITS)
        throw new SetupError(
          ["faults", entry],
          `faults that hit a node ${count(hits)} times in all`,
          `at most ${count(MAX_HITS)}`,
          `let them occur less often or pick fewer nodes, or shorten ${length}`,
        );
      if (nodes.length === 0) continue;
      const parts = toWorldFaults(fault, { entry, nodes, atUs, world });
      faults.push(...parts);
      struckEntries.add(entry);
      if (fault.at !== undefined && parts.length > 0)
        singleFaults.push({ atUs, untilUs: atUs + lengthUsOf(fault), isLoss: isLoss(fault) });
      if (fixed.recovery !== "ignored")
        disturbances.push({ startUs: atUs, endUs: atUs + (("for" in fault && fault.for) || 0), parts });
      const who = () => nodes.map((node) => world.nodes[node].name);
      drawn.push(() => ({ ...fixed, kind: fault.kind, who: who(), at: String(printQuantity("time", atUs)) }));
    }
    const warning = faultWarning(
      entry,
      fault,
      candidates.length,
      occurrences.length,
      drawn.length - drawnBefore,
      length,
    );
    if (warning !== undefined) diagnostics.push(warning);
  }
  requireRunningClocks(faults, world);
  faults.sort((a, b) => a.atUs - b.atUs);
  spreadMemoryLoss(faults);
  return {
    faults,
    listDrawn: () => drawn.map((describe) => describe()),
    disturbances,
    singleFaults,
    /** The entries that affected a node. */
    struckEntries,
    diagnostics,
  };
}

/** Returns an entry as it holds in a stage; `undefined` if it has ended before, or begins after the ordinary run. */
function faultInStage(
  fault: FaultSettings,
  entry: number,
  stage: FaultStage,
  run: DatedRun,
): FaultSettings | undefined {
  if (fault.at === undefined) return fault;
  const atUs = faultTimeUs(fault.at, entry, run);
  if (atUs >= stage.ordinaryUs || atUs + lengthUsOf(fault) < stage.untilUs) return undefined;
  return {
    ...fault,
    at: Math.min(atUs, stage.startedByUs),
    ...("for" in fault && { for: undefined }),
  } as FaultSettings;
}

/** An occurrence of a fault from which the network should recover. A permanent one ends when it starts. */
export interface Disturbance {
  readonly startUs: number;
  readonly endUs: number;
  readonly parts: readonly WorldFault[];
}

/** How a run's recovery time is measured. */
export interface RecoveryPlan {
  /** The faults that count, in the order of their ends. */
  readonly faults: readonly Disturbance[];
  /** The faults of a control run: the others, and those that decide which nodes exist and what they measure. */
  readonly controlFaults: readonly WorldFault[];
}

/** Selects the disturbances that end in the measured time; `undefined` if none does. */
export function planRecovery(
  disturbances: readonly Disturbance[],
  { faults = [], warmupUs = 0, durationUs }: WorldSpec,
): RecoveryPlan | undefined {
  const measured = disturbances.filter(({ endUs }) => endUs >= warmupUs && endUs < durationUs);
  if (measured.length === 0) return undefined;
  const removed = new Set(measured.flatMap(({ parts }) => parts));
  return {
    faults: measured.sort((a, b) => a.endUs - b.endUs),
    controlFaults: faults.filter((fault) => !removed.has(fault) || fault.kind === "join" || fault.kind === "sensor"),
  };
}

/**
 * A warning if an entry does not do what it appears to.
 * @param hits the occurrences that affected a node
 * @param length the setting that ends the run
 */
function faultWarning(
  entry: number,
  fault: FaultSettings,
  candidates: number,
  occurrences: number,
  hits: number,
  length: string,
): Diagnostic | undefined {
  const { who, pick, at } = fault;
  const about = (code: DiagnosticCode, text: string) =>
    diagnose(code, `faults[${entry}] ${text}`, { path: `faults.${entry}`, values: { candidates, occurrences } });
  if (candidates === 0)
    return about(
      "fault-without-target",
      `affects no node: no node ${fault.kind.startsWith("sensor-") ? "with a sensor " : ""}is ${describeTarget(who)}. Change its who.`,
    );
  if (occurrences === 0 && at !== undefined)
    return about("fault-after-run", `never occurs: the run ends first. Lengthen ${length}.`);
  if (hits === 0)
    return about(
      "fault-not-drawn",
      "did not strike with this seed, so no figure counts it. Lengthen the run, set `lifetime: followed`, or give it a time with `at` if it strikes once.",
    );
  if (pick !== undefined && pick > candidates)
    return about("fault-picks-all", `affects all ${candidates} eligible nodes: \`pick\` asks for ${pick}. Lower it.`);
  if (fault.kind === "clock" && fault.ahead === fault.behind && fault.drift === 0)
    return about("fault-without-change", "changes no clock: it has neither `ahead`, `behind` nor `drift`. Set one.");
  return undefined;
}

function describeTarget(who: FaultSettings["who"]): string {
  if (who === "main-relay") return "needed by others to reach a gateway";
  return typeof who === "string" ? `among the ${who}` : "there";
}

function scheduleFaults(
  { at, every }: FaultSettings,
  key: RngKey,
  entry: number,
  run: DatedRun & { readonly world: FaultTargetWorld },
) {
  const endUs = run.world.durationUs;
  if ((at === undefined) === (every === undefined))
    throw new SetupError(
      ["faults", entry],
      at === undefined ? "neither `at` nor `every`" : "both `at` and `every`",
      "one of them",
      "`at: 1 h` happens once, `every: 30 d` at random",
    );
  if (at !== undefined) {
    const atUs = faultTimeUs(at, entry, run);
    return atUs < endUs ? [{ atUs, key: deriveKey(key, "0") }] : [];
  }
  const occurrences: { atUs: number; key: RngKey }[] = [];
  for (let atUs = 0; occurrences.length <= MAX_OCCURRENCES;) {
    const occurrenceKey = deriveKey(key, `${occurrences.length}`);
    atUs += Math.ceil(exponentialFromUniform(uniform(occurrenceKey, TIME_DRAW), every!));
    if (atUs >= endUs) return occurrences;
    occurrences.push({ atUs, key: occurrenceKey });
  }
  throw new SetupError(
    ["faults", entry, "every"],
    "a fault that happens too often",
    `at most ${MAX_OCCURRENCES} in a run`,
    run.scenario.settings.lifetime?.kind === "followed" ? "make it rarer, or shorten lifetime.horizon" : undefined,
  );
}

/** Keeps only each node's first join, which becomes its boot time and the start of its ground truth. */
export function applyJoins(nodes: WorldSpec["nodes"], faults: readonly WorldFault[]) {
  const joinedUs = new Map<number, number>();
  const deduplicated = faults.flatMap((fault): readonly WorldFault[] => {
    if (fault.kind !== "join") return [fault];
    const joining = fault.nodes.filter((node) => !joinedUs.has(node));
    for (const node of joining) joinedUs.set(node, fault.atUs);
    return joining.length === 0 ? [] : [{ ...fault, nodes: joining }];
  });
  if (joinedUs.size === 0) return { nodes, faults };
  return {
    nodes: nodes.map((nodeSpec, node) => ({ ...nodeSpec, bootUs: joinedUs.get(node) ?? nodeSpec.bootUs })),
    faults: deduplicated,
  };
}

/** Marks each node with the time of its first permanent failure, at which its ground truth ends. */
export function markDestroyed(nodes: WorldSpec["nodes"], faults: readonly WorldFault[]): WorldSpec["nodes"] {
  const permanent = faultsOfKind(faults, "down").filter(({ isForGood }) => isForGood);
  const firstUs = new Map(permanent.toReversed().map(({ node, atUs }) => [node, atUs]));
  return nodes.map((nodeSpec, node) =>
    firstUs.has(node) ? { ...nodeSpec, destroyedUs: firstUs.get(node)! } : nodeSpec,
  );
}

const TIME = formatExpected({ type: "quantity", dimension: "time", doc: "" });

/**
 * Resolves a fault's `at` to simulation time: an offset, or a date in the log's or scenario's calendar.
 * @param entry its index in the scenario's list
 * @throws SetupError for an invalid time or a date outside the run
 */
export function faultTimeUs(at: NonNullable<FaultSettings["at"]>, entry: number, dated: DatedRun): number {
  if (typeof at === "number") return at;
  const path = ["faults", entry, "at"];
  const date = parseTime(at);
  if (typeof date !== "object") {
    const expected = `${TIME} and of at most ${printQuantity("time", MAXIMUM_TIME_US)}, or a date and time such as 2026-12-14 22:00`;
    throw new SetupError(path, JSON.stringify(at), expected);
  }
  const dates = findRunDates(dated);
  if (dates === undefined)
    throw new SetupError(
      path,
      "a date",
      TIME,
      "nodes share no calendar here: give the time since the start, or set the start date with `epoch`",
    );
  if (date.isUtc && dates.zone === "")
    throw new SetupError(path, `the zone of ${at}`, "a date on the log's own clock", "leave out the zone");
  const interval = dateToInterval(dates, date);
  if (interval === undefined) throw new SetupError(path, at, `a date from ${createTimePhrases(dates).text(0)} on`);
  return interval.atUs;
}
