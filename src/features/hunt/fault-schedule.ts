/** Draws fault schedules. All weights and values are our choice: they make rare overlaps common, and model no deployment. */
import * as fc from "fast-check";
import { US_PER_S } from "../../../models/base/units.ts";
import type { NetworkConnectivity } from "../../run/plan/connectivity.ts";
import type { DrawnFault } from "../../run/site/drawn-fault.ts";
import { quantityText } from "../../scenario/quantity.ts";

/** What faults are drawn for. */
export interface FaultSite extends NetworkConnectivity {
  readonly hasSensors: boolean;
  /** Whether samples are numbers, to which noise can be added. */
  readonly hasReadings: boolean;
  /** Whether the protocol can resume with its state after an outage. */
  readonly keepsMemory: boolean;
  /** The length of the fault phase, which the recovery phase follows. */
  readonly phaseS: number;
}

type Kind = DrawnFault["kind"];

const share = ["10 %", "30 %", "70 %", "100 %", "100 %", "100 %"];
const jump = ["0 s", "0 s", "0 s", "1 s", "1 min", "1 h", "30 d"];

/** The values drawn for each kind's settings, weakest first. A repeated value is drawn more often. */
export const STRENGTHS: { readonly [kind in Kind]: { readonly [setting: string]: readonly (string | number)[] } } = {
  down: { memory: ["kept", "lost", "lost"] },
  added: {},
  jammed: { share },
  partition: { way: ["in", "out", "both", "both"], share },
  duplicated: { share },
  delayed: { by: ["10 ms", "200 ms", "1 s", "5 s", "30 s"], share },
  corrupted: { share },
  "sensor-stuck": {},
  "sensor-noise": { noise: [1, 10, 100] },
  "sensor-drift": { offset: [1, -1, 10, -10, 1000, -1000] },
  babbling: { interval: ["1 s", "100 ms", "10 ms"] },
  replaying: { interval: ["1 min", "10 s", "1 s"], age: ["0 s", "10 s", "1 min", "5 min"] },
  clock: { ahead: jump, behind: jump, drift: ["0 ppm", "0 ppm", "100 ppm", "-100 ppm", "10000 ppm", "-10000 ppm"] },
  "uptime-wrap": {},
};

/** Outages and loss reach the most recovery code, so they are switched on more often. */
const COMMON: readonly Kind[] = ["down", "jammed", "partition"];
const INSTANT: readonly Kind[] = ["added", "uptime-wrap"];
/** Longer babbling fills no further queue, and would take most of a hunt's time. */
const MAX_BABBLING_S = 30;
/** Most bugs need one or two faults, and a later reboot often heals them. */
const FAULT_COUNTS = [0, 1, 1, 1, 2, 2, 2, 3, 3, 3, 4, 6];
/** Other bugs need a fault at the right moment, which many short ones hit sooner. */
const DENSE_FAULT_COUNTS = [8, 16, 24];
/** The other kinds of a dense schedule. The rest gain nothing from being repeated. */
const REPEATED: readonly Kind[] = ["down", "duplicated", "delayed", "corrupted", "replaying", "clock"];
/** The longest fault of a dense schedule, as a share of the fault phase. The network has to make progress between them. */
const DENSE_LENGTH_SHARE = 0.25;

/** Uniform draws from fast-check's generator. */
export function createDice(generate: fc.GeneratorValue) {
  const below = (bound: number) => generate(fc.nat, bound - 1);
  const pick = <A>(values: readonly A[]) => values[below(values.length)];
  // Each order of magnitude has the same weight.
  const logUpTo = (max: number) => Math.round(max ** (below(1001) / 1000));
  return { below, pick, logUpTo, oneIn: (times: number) => below(times) === 0 };
}

export type Dice = ReturnType<typeof createDice>;

/** Swarm testing: each schedule leaves out most kinds, so that the others occur together and repeatedly. */
function drawKinds({ pick, oneIn }: Dice, site: FaultSite, isDense: boolean): readonly Kind[] {
  if (isDense) return [pick(COMMON), pick(REPEATED), ...(oneIn(2) ? [pick(REPEATED)] : [])];
  const kinds = (Object.keys(STRENGTHS) as Kind[])
    .filter((kind) => !kind.startsWith("sensor") || (site.hasSensors && (site.hasReadings || kind === "sensor-stuck")))
    .filter((kind) => oneIn(COMMON.includes(kind) ? 2 : 5));
  return kinds.length > 0 ? kinds : COMMON;
}

/**
 * Faults by node name that begin, and unless they stay in force end, within the fault phase.
 * @param isDense draws many short faults of at most three kinds, in place of a few of any length
 */
export function drawFaults(dice: Dice, site: FaultSite, isDense: boolean): DrawnFault[] {
  const { below, pick, logUpTo, oneIn } = dice;
  const { names, gateways, graph, phaseS } = site;
  const sensing = [...names.keys()].filter((node) => !gateways.includes(node));
  const kinds = drawKinds(dice, site, isDense);
  const healsAll = isDense || oneIn(2);
  const longestS = isDense ? Math.ceil(DENSE_LENGTH_SHARE * phaseS) : phaseS;
  let before: { readonly nodes: readonly number[]; readonly atS: number; readonly forS: number } | undefined;
  const faults = Array.from({ length: pick(isDense ? DENSE_FAULT_COUNTS : FAULT_COUNTS) }, () => {
    const kind = pick(kinds);
    const eligible = kind === "added" || kind.startsWith("sensor") ? sensing : [...names.keys()];
    const victims = [pick(sensing)];
    const drawGroup = () => {
      const most = eligible.filter(() => !oneIn(3));
      // A quorum tolerates faults of single nodes.
      return pick(isDense ? [victims, gateways, most, most, most] : [victims, victims, victims, gateways, most]);
    };
    // A fault may strike the nodes of the one before, while that lasts or as they recover from it.
    const group = before && oneIn(3) ? before.nodes : drawGroup();
    const nodes = group.length > 0 && group.every((node) => eligible.includes(node)) ? group : victims;
    const aloneS = oneIn(8) ? logUpTo(phaseS) - 1 : below(phaseS);
    const atS = Math.min(before && oneIn(2) ? before.atS + below(before.forS + 10) : aloneS, phaseS - 2);
    const maxS = Math.min(phaseS - 1 - atS, kind === "babbling" ? MAX_BABBLING_S : longestS);
    const forS = oneIn(2) ? 1 + below(maxS) : logUpTo(maxS);
    before = { nodes, atS, forS };
    // Healing everything hides livelocks, but a fault that stays on many nodes leaves none to judge.
    const stays = !healsAll && nodes.length === 1 && kind !== "babbling" && oneIn(2);
    const far = kind === "partition" && nodes.length === 1 && oneIn(2) ? graph.neighbours[nodes[0]] : [];
    const fault = {
      kind,
      who: nodes.map((node) => names[node]),
      ...(far.length > 0 && { from: [names[pick(far)]] }),
      at: secondsText(atS),
      ...(!stays && !INSTANT.includes(kind) && { for: secondsText(forS) }),
      ...Object.fromEntries(Object.entries(STRENGTHS[kind]).map(([name, values]) => [name, pick(values)])),
      ...(kind === "down" && !site.keepsMemory && { memory: "lost" }),
    };
    return { atS, fault };
  });
  return faults.sort((a, b) => a.atS - b.atS).map(({ fault }) => fault);
}

/** A time in seconds, as a scenario writes it. */
export function secondsText(timeS: number): string {
  return quantityText("time", Math.round(timeS * US_PER_S));
}
