/** Draws fault schedules. All weights and values are our choice: they make rare overlaps common, and model no deployment. */
import fc from "fast-check";
import { US_PER_S } from "../../../models/base/units.ts";
import type { DrawnFault } from "../../run/drawn-fault.ts";
import type { NetworkConnectivity } from "../../run/setup/connectivity.ts";
import { quantityText } from "../../scenario/quantity.ts";

/** What faults are drawn for. */
export interface FaultSite extends NetworkConnectivity {
  readonly hasSensors: boolean;
  /** Whether samples are numbers, to which noise can be added. */
  readonly hasReadings: boolean;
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
  clock: { ahead: jump, behind: jump, drift: ["0 ppm", "0 ppm", "100 ppm", "10000 ppm"] },
  "uptime-wrap": {},
};

/** Outages and loss reach the most recovery code, so they are switched on more often. */
const COMMON: readonly Kind[] = ["down", "jammed", "partition"];
const INSTANT: readonly Kind[] = ["added", "uptime-wrap"];
/** Longer babbling fills no further queue, and would take most of a hunt's time. */
const MAX_BABBLING_S = 30;
/** Most bugs need one or two faults, and a later reboot often heals them. */
const FAULT_COUNTS = [0, 1, 1, 1, 2, 2, 2, 3, 3, 3, 4, 6];

/** True once in `times`. */
export const oneIn = (times: number): fc.Arbitrary<boolean> => fc.nat(times - 1).map((draw) => draw === times - 1);
/** Uniform in [0, 1); `fc.double` is uniform over bit patterns instead. */
const fraction = fc.nat(2 ** 20 - 1).map((draw) => draw / 2 ** 20);
/** Whole seconds from 1 to `maxS`, with equal weight for each order of magnitude. */
const logSeconds = (draw: number, maxS: number): number => Math.round(maxS ** draw);

/** Faults by node name that begin, and unless they stay in force end, within the fault phase. */
export function scheduleArbitrary(site: FaultSite): fc.Arbitrary<DrawnFault[]> {
  const kinds = (Object.keys(STRENGTHS) as Kind[]).filter(
    (kind) => !kind.startsWith("sensor") || (site.hasSensors && (site.hasReadings || kind === "sensor-stuck")),
  );
  // Swarm testing: each schedule leaves out most kinds, so that the others occur together and repeatedly.
  const swarm = fc
    .tuple(...kinds.map((kind) => oneIn(COMMON.includes(kind) ? 2 : 5)))
    .map((isOn) => kinds.filter((_, at) => isOn[at]))
    .filter(({ length }) => length > 0);
  return fc.tuple(swarm, fc.constantFrom(...FAULT_COUNTS), oneIn(2)).chain(([enabled, count, healsAll]) => {
    const draws = fc.constantFrom(...enabled).chain((kind) => faultDraws(kind, site));
    return fc.array(draws, { minLength: count, maxLength: count }).map((all) => placeFaults(all, site, healsAll));
  });
}

/** The independent draws of one fault. */
function faultDraws(kind: Kind, { names, gateways }: FaultSite) {
  const sensing = [...names.keys()].filter((node) => !gateways.includes(node));
  const hitsGateways = gateways.length > 0 && kind !== "added" && !kind.startsWith("sensor");
  const eligible = hitsGateways ? [...names.keys()] : sensing;
  const strengths = Object.entries(STRENGTHS[kind]).map(([name, values]) => [name, fc.constantFrom(...values)]);
  return fc.record({
    kind: fc.constant(kind),
    nodes: fc.oneof(
      { weight: 5, arbitrary: fc.subarray(sensing, { minLength: 1, maxLength: 1 }) },
      { weight: hitsGateways ? 2 : 0, arbitrary: fc.constant(gateways) },
      { weight: 2, arbitrary: fc.subarray(eligible, { minLength: 1 }) },
    ),
    strength: fc.record(Object.fromEntries(strengths)),
    start: fraction,
    length: fraction,
    neighbour: fraction,
    isEarly: oneIn(8),
    isLong: oneIn(2),
    follows: oneIn(2),
    sharesNodes: oneIn(3).map((shares) => shares && hitsGateways),
    cutsLink: oneIn(2),
    stays: oneIn(2),
  });
}

type FaultDraws = ReturnType<typeof faultDraws> extends fc.Arbitrary<infer Draws> ? Draws : never;

/** Turns draws into faults. One may strike the nodes of the one before, while that lasts or as they recover from it. */
function placeFaults(all: readonly FaultDraws[], { names, graph, phaseS }: FaultSite, healsAll: boolean): DrawnFault[] {
  let before: { readonly nodes: readonly number[]; readonly atS: number; readonly forS: number } | undefined;
  const faults = all.map((draws) => {
    const { kind, start, length } = draws;
    const nodes = before && draws.sharesNodes ? before.nodes : draws.nodes;
    const aloneS = draws.isEarly ? logSeconds(start, phaseS) - 1 : start * phaseS;
    const startS = before && draws.follows ? before.atS + start * (before.forS + 10) : aloneS;
    const atS = Math.min(Math.floor(startS), phaseS - 2);
    const maxS = Math.min(phaseS - 1 - atS, kind === "babbling" ? MAX_BABBLING_S : phaseS);
    const forS = draws.isLong ? Math.ceil((1 - length) * maxS) : logSeconds(length, maxS);
    before = { nodes, atS, forS };
    // Healing everything hides livelocks, but a fault that stays on many nodes leaves none to judge.
    const stays = !healsAll && draws.stays && nodes.length === 1 && kind !== "babbling";
    const far = kind === "partition" && draws.cutsLink && nodes.length === 1 ? graph.neighbours[nodes[0]] : [];
    const fault = {
      kind,
      who: nodes.map((node) => names[node]),
      ...(far.length > 0 && { from: [names[far[Math.floor(draws.neighbour * far.length)]]] }),
      at: secondsText(atS),
      ...(!stays && !INSTANT.includes(kind) && { for: secondsText(forS) }),
      ...(draws.strength as object),
    };
    return { atS, fault };
  });
  return faults.sort((a, b) => a.atS - b.atS).map(({ fault }) => fault);
}

/** A time in seconds, as a scenario writes it. */
export function secondsText(timeS: number): string {
  return quantityText("time", Math.round(timeS * US_PER_S));
}
