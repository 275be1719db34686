/** Power supply of relays and the resulting duty-cycling options, which matter more than the protocol. */

import type { Request } from "../../../platform/node/command.ts";
import { openScenarioText } from "../../../platform/node/scenario-file.ts";
import { SetupError } from "../../../run/base/setup-error.ts";
import type { BuiltWorld } from "../../../run/plan/built-world.ts";
import { buildWorld } from "../../../run/setup/world.ts";
import type { FreeSettings } from "../../../scenario/description.ts";
import { refusingOutOfRange } from "../../../scenario/resolved.ts";
import type { SweptValue } from "../../../scenario/sweep/axis.ts";
import { toSweptValue } from "../../../scenario/sweep/format-value.ts";
import type { DeviceSetting } from "./radio-options.ts";
import type { TunedParameter } from "./search-space.ts";

/** How a network's nodes are powered, and their radio's options. */
export interface PowerPlan {
  /**
   * `mains`: relays are mains-powered and always on, other nodes sleep. `batteries`: all nodes run on batteries and relay. `direct`: all
   * reach a gateway in one hop and sleep.
   */
  readonly kind: "mains" | "batteries" | "direct";
  /** Short description of the hardware to buy. */
  readonly hardware: string;
  readonly radio: TunedParameter;
  /** Per value of `radio`, the interval at which an idle node still sends a frame. */
  readonly keepAlivesUs: readonly number[];
}

/** Doubling from Contiki's 8 Hz channel check rate up to half a minute, the longest acceptable downlink latency. Our choice. */
const INTERVALS = ["125 ms", "250 ms", "500 ms", "1 s", "2 s", "4 s", "8 s", "16 s", "32 s"];
/**
 * OpenThread's default comes first: a poll every 236 s (data_poll_sender.cpp). Telink's Zigbee SDK polls every 20 s. With Nordic's,
 * synchronised Thread nodes listen once a second and resynchronise with a frame every 20 s.
 */
const LEAVES = [
  { leaves: { kind: "sleepy-leaf", pollInterval: "236 s" }, words: "poll every 4 min", keepAliveUs: 236e6 },
  { leaves: { kind: "sleepy-leaf", pollInterval: "20 s" }, words: "poll every 20 s", keepAliveUs: 20e6 },
  { leaves: { kind: "csl", period: "1 s" }, words: "listen once a second (CSL)", keepAliveUs: 20e6 },
] as const;

const SLEEP_OPTIONS = {
  radio: {
    path: "radio.leaves",
    values: LEAVES.map(({ leaves }) => toSweptValue(leaves)),
    labels: LEAVES.map(({ words }) => words),
  },
  keepAlivesUs: LEAVES.map(({ keepAliveUs }) => keepAliveUs),
};
/** Both use the simulated radio and have sleepy end devices. */
const SED_HARDWARE = "Thread or Zigbee nodes";
const MAINS: PowerPlan = { kind: "mains", hardware: SED_HARDWARE, ...SLEEP_OPTIONS };
const DIRECT: PowerPlan = { kind: "direct", hardware: SED_HARDWARE, ...SLEEP_OPTIONS };
export const BATTERIES: PowerPlan = {
  kind: "batteries",
  // Neither Thread nor Zigbee lets relays sleep.
  hardware: "IEEE 802.15.4 nodes with Contiki",
  radio: {
    path: "radio.listening.interval",
    values: INTERVALS,
    labels: INTERVALS.map((interval) => (interval === "1 s" ? "listen once a second" : `listen every ${interval}`)),
  },
  keepAlivesUs: INTERVALS.map(() => Number.POSITIVE_INFINITY),
};

/**
 * Chooses the plan for a mesh network.
 * @param hasMains whether relays have mains power; `undefined` if unspecified
 * @param relays number of relays needed; `undefined` if unknown
 */
export function choosePowerPlan(hasMains: boolean | undefined, relays: number | undefined): PowerPlan {
  if (relays === 0 && hasMains !== true) return DIRECT;
  return hasMains === false ? BATTERIES : MAINS;
}

/**
 * The plan for a star network: no device relays, and all sleep.
 * @param hardware short description of what to buy
 */
export function starPowerPlan({ path, value, words }: DeviceSetting, hardware: string): PowerPlan {
  const radio = { path, values: [value], labels: [words] };
  return { kind: "direct", hardware, radio, keepAlivesUs: [Number.POSITIVE_INFINITY] };
}

/** The shortest keep-alive interval among these values of `radio`. */
export function minKeepAliveUs({ radio, keepAlivesUs }: PowerPlan, values: readonly SweptValue[]): number {
  return Math.min(...values.map((value) => keepAlivesUs[radio.values.indexOf(value)]));
}

/** Applies a power plan to a scenario's settings. */
export function applyPowerPlan({ kind }: PowerPlan, world: FreeSettings): FreeSettings {
  const { mains: _mains, ...nodes } = world.nodes as FreeSettings;
  const { listening: _listening, leaves: _leaves, ...radio } = (world.radio ?? {}) as FreeSettings;
  // Restrict relaying to mains-powered nodes; otherwise a battery node would relay for a neighbour with a weak link.
  if (kind !== "batteries") return { ...world, nodes: { ...nodes, mains: "relays" }, radio };
  return { ...world, nodes, radio: { ...radio, listening: { kind: "lpl", interval: INTERVALS[0] } } };
}

/**
 * Seeds for counting relays and for the search; they share distances but differ in link attenuation. One is not enough: a low duty cycle
 * saves most when all nodes reach the gateway, but drains batteries within months if one needs a relay. Our choice.
 */
export const SEARCH_SEEDS = ["look 1", "look 2", "look 3", "look 4"];

/**
 * Relays needed in the worst of a few seeds; `undefined` if some nodes reach no gateway.
 * @param count number of nodes
 */
export function countRelays(world: FreeSettings, count: number, request: Request): number | undefined {
  const countIn = ({ world: { nodes } }: BuiltWorld) => nodes.filter((node) => !node.isGateway && !node.isLeaf).length;
  return countInWorstSeed(countIn, topologyScenario(applyPowerPlan(MAINS, world), count), request);
}

/** The largest count in a scenario's network over a few seeds; `undefined` if most nodes reach no gateway. */
export function countInWorstSeed(
  countIn: (built: BuiltWorld) => number,
  topology: string,
  request: Request,
  seeds = SEARCH_SEEDS,
): number | undefined {
  const opened = openScenarioText(topology, request);
  if (!opened.ok) return undefined;
  const scenario = refusingOutOfRange(opened.scenario);
  const build = (seed: string) => buildWorld({ ...scenario, settings: { ...scenario.settings, seed } }, opened.text);
  try {
    return Math.max(...seeds.map((seed) => countIn(build(seed))));
  } catch (error) {
    if (error instanceof SetupError) return undefined;
    throw error;
  }
}

/** A minimal scenario with the same network and no log to load. */
export function topologyScenario({ nodes, radio, channel }: FreeSettings, count: number): string {
  return JSON.stringify({
    ...{ title: "relays", duration: "1 min", sensor: { kind: "vibration", every: "1 min" }, protocols: { mqtt: {} } },
    ...{ nodes: { ...(nodes as FreeSettings), count }, radio, channel },
  });
}
