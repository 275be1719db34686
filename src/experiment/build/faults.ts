/** Fault injection: expands a scenario's `faults` into timed events. Their targets and times are drawn before the run. */

import { deriveKey, type RngKey, streamKey, uniform } from "../../../sim/base/chance.ts";
import { exponentialFromUniform } from "../../../sim/base/maths.ts";
import type { WorldFault } from "../../../sim/faults/fault.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import type { FreeSettings } from "../../scenario/description.ts";
import { formatExpected } from "../../scenario/expectation.ts";
import { printQuantity } from "../../scenario/quantity.ts";
import type { Scenario } from "../../scenario/resolved.ts";
import type { DrawnFault, FaultSettings } from "../drawn-fault.ts";
import { parseTime, dateToInterval } from "../explain/asked-time.ts";
import type { DatedRun } from "../explain/log-time.ts";
import { findRunDates, createTimePhrases } from "../explain/when.ts";
import { toWorldFaults } from "./fault-kinds.ts";
import { SetupError } from "./setup-error.ts";
import { candidateNodes, pickTargets, type FaultTargetWorld } from "./struck.ts";

export interface BuiltFaults {
  /** In time order. */
  readonly faults: readonly WorldFault[];
  readonly drawn: readonly DrawnFault[];
  readonly warnings: readonly string[];
}

/** Limit per entry. Our choice: one a minute for half a year. */
const MAX_OCCURRENCES = 250_000;
/** Index of the draw for an occurrence's time. */
const TIME_DRAW = 0;

/**
 * Draws all faults of a scenario.
 * @throws SetupError if an entry has no time, occurs too often, or names an invalid region
 */
export function buildFaults(scenario: Scenario, world: FaultTargetWorld): BuiltFaults {
  const { settings, readable } = scenario;
  if (settings.faults === undefined || settings.faults.length === 0) return { faults: [], drawn: [], warnings: [] };
  const key = streamKey(world.seed, "faults");
  const faults: WorldFault[] = [];
  const drawn: DrawnFault[] = [];
  const warnings: string[] = [];
  for (const [entry, one] of settings.faults.entries()) {
    const among = candidateNodes(one.who, world, entry);
    const strikes = scheduleFaults(one, { key: deriveKey(key, `${entry}`), entry, scenario, world });
    const drawnBefore = drawn.length;
    const { pick, every, ...settled } = (readable.faults as readonly FreeSettings[])[entry]!;
    for (const { atUs, key } of strikes) {
      const nodes = pickTargets(among, one.pick, key, world);
      if (nodes.length === 0) continue;
      faults.push(...toWorldFaults(one, { entry, nodes, atUs, world }));
      const who = nodes.map((node) => world.nodes[node]!.name);
      drawn.push({ ...settled, kind: one.kind, who, at: String(printQuantity("time", atUs)) });
    }
    const warning = faultWarning(one, { among: among.length, strikes: strikes.length, hits: drawn.length - drawnBefore });
    if (warning !== undefined) warnings.push(`faults[${entry}] ${warning}`);
  }
  const byTime = (a: WorldFault, b: WorldFault) => a.atUs - b.atUs;
  return { faults: faults.sort(byTime), drawn, warnings };
}

interface FaultCounts {
  /** Candidate nodes. */
  readonly among: number;
  readonly strikes: number;
  /** Occurrences that hit a node. */
  readonly hits: number;
}

/** A warning if an entry does not do what it appears to. */
function faultWarning(one: FaultSettings, { among, strikes, hits }: FaultCounts): string | undefined {
  const { who, pick, at } = one;
  if (among === 0) return `affects no node: no node is ${describeTarget(who)}.`;
  if (strikes === 0 && at !== undefined) return "never happens: the run ends first.";
  if (hits === 0)
    return "affects no node with this seed: another seed or a longer run may differ; use `at` for a fixed time.";
  if (pick !== undefined && pick > among) return `affects all ${among} eligible nodes: \`pick\` asks for ${pick}.`;
  if (one.kind === "clock" && one.ahead === one.behind && one.drift === 0)
    return "changes no clock: it has neither `ahead`, `behind` nor `drift`.";
  return undefined;
}

function describeTarget(who: FaultSettings["who"]): string {
  if (who === "main-relay") return "needed by others to reach a gateway";
  return typeof who === "string" ? `among the ${who}` : "there";
}

interface ScheduledFault {
  readonly atUs: number;
  readonly key: RngKey;
}

function scheduleFaults(
  { at, every }: FaultSettings,
  { key, entry, scenario, world }: { readonly key: RngKey; readonly entry: number } & DatedRun & { readonly world: FaultTargetWorld },
): readonly ScheduledFault[] {
  const endUs = world.durationUs;
  if ((at === undefined) === (every === undefined))
    throw new SetupError(
      ["faults", entry],
      at === undefined ? "neither `at` nor `every`" : "both `at` and `every`",
      "one of them",
      "`at: 1 h` happens once, `every: 30 d` at random",
    );
  if (at !== undefined) {
    const atUs = faultTimeUs(at, entry, { scenario, world });
    return atUs < endUs ? [{ atUs, key: deriveKey(key, "0") }] : [];
  }
  const strikes: ScheduledFault[] = [];
  for (let atUs = 0; strikes.length <= MAX_OCCURRENCES; ) {
    const own = deriveKey(key, `${strikes.length}`);
    atUs += Math.ceil(exponentialFromUniform(uniform(own, TIME_DRAW), every!));
    if (atUs >= endUs) return strikes;
    strikes.push({ atUs, key: own });
  }
  throw new SetupError(["faults", entry, "every"], "a fault that happens too often", `at most ${MAX_OCCURRENCES} in a run`);
}

/** Keeps only each node's first join, which becomes its boot time and the start of its ground truth. */
export function applyJoins(
  nodes: WorldSpec["nodes"],
  faults: readonly WorldFault[],
): { readonly nodes: WorldSpec["nodes"]; readonly faults: readonly WorldFault[] } {
  const joinedUs = new Map<number, number>();
  const once = faults.flatMap((fault): readonly WorldFault[] => {
    if (fault.kind !== "join") return [fault];
    const joining = fault.nodes.filter((node) => !joinedUs.has(node));
    for (const node of joining) joinedUs.set(node, fault.atUs);
    return joining.length === 0 ? [] : [{ ...fault, nodes: joining }];
  });
  if (joinedUs.size === 0) return { nodes, faults };
  return { nodes: nodes.map((one, node) => ({ ...one, bootUs: joinedUs.get(node) ?? one.bootUs })), faults: once };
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
  const asked = parseTime(at);
  if (typeof asked !== "object")
    throw new SetupError(path, JSON.stringify(at), `${TIME}, or a date and time such as 2026-12-14 22:00`);
  const dates = findRunDates(dated);
  if (dates === undefined)
    throw new SetupError(
      path,
      "a date",
      TIME,
      "nodes have no dates in common here: write the time since the start, or set the start date with `epoch`",
    );
  if (asked.isUtc && dates.zone === "")
    throw new SetupError(path, `the zone of ${at}`, "a date by the log's own clock", "leave out the zone");
  const found = dateToInterval(dates, asked);
  if (found === undefined) throw new SetupError(path, at, `a date from ${createTimePhrases(dates).text(0)} on`);
  return found.atUs;
}
