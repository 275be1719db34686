/** Small random IEEE 802.15.4 networks; `worlds.ts` has the equivalent with abstract links. */

import * as fc from "fast-check";
import { deriveKey, streamKey } from "../../models/base/random.ts";
import { logDistance } from "../../models/channel/path-loss.ts";
import { createBernoulli } from "../../models/link/loss-catalogue.ts";
import type { Position } from "../../models/placement/placement.ts";
import { aboveNoiseDb, noiseFloorDbm } from "../../sim/net/air/physical-layer.ts";
import { buildRowsFromPositions } from "../../sim/net/air/rows-from-positions.ts";
import { Routes } from "../../sim/net/routes.ts";
import { layer } from "../../sim/radio/ieee802154/phy.ts";
import type { Ieee802154Spec, ListeningSpec } from "../../sim/radio/ieee802154/spec.ts";
import { createMedium } from "../../sim/radio/medium-factory.ts";
import type { WorldSpec } from "../../sim/world-spec.ts";
import { nodeOf, PLAIN, type WorldRecipe } from "./worlds.ts";

/** Parameters of a random radio network. Node-0, the gateway, is at the origin. */
export interface RadioRecipe
  extends Pick<
    WorldRecipe,
    "seed" | "samples" | "periodUs" | "capacityC" | "bootSpreadUs" | "clockDriftPpm" | "queueFrames"
  > {
  /** Positions of the other nodes, in m from the gateway. The radio range is about 60 m. */
  readonly positions: readonly Position[];
  readonly shadowingDb: number;
  readonly listening: "always-on" | "lpl-independent" | "lpl-locked" | "lpl-steered" | "mixed";
  /** Whether leaf nodes sleep and poll their parent. */
  readonly sleepyLeaves: boolean;
}

const position = fc.record({ x: fc.integer({ min: -60, max: 60 }), y: fc.integer({ min: -40, max: 40 }) });

export const radioRecipe: fc.Arbitrary<RadioRecipe> = fc.record({
  seed: fc.string({ maxLength: 4 }),
  positions: fc.array(position, { minLength: 1, maxLength: 5 }),
  shadowingDb: fc.constantFrom(0, 4),
  listening: fc.constantFrom("always-on", "lpl-independent", "lpl-locked", "lpl-steered", "mixed"),
  sleepyLeaves: fc.boolean(),
  samples: fc.integer({ min: 0, max: 12 }),
  periodUs: fc.constantFrom(100_000, 1_000_000, 5_000_000),
  capacityC: fc.constantFrom(7200, 7200, 0.05, 0.01),
  bootSpreadUs: fc.constantFrom(0, 2_000_000),
  clockDriftPpm: fc.constantFrom(0, 20),
  queueFrames: fc.constantFrom(2, 8),
});

/** A position out of range of all other nodes. */
const FAR: Position = { x: 1e5, y: 1e5 };
const SENSITIVITY_DBM = -100;
const LOCK_THRESHOLD_DB = -5;
const CCA_ABOVE_SENSITIVITY_DB = 5;
const LPL_US = 125_000;

/** Builds the world of a recipe. @param unconnected adds a node that is out of range */
export function radioWorldOf(recipe: RadioRecipe, unconnected = false): WorldSpec {
  const common: WorldRecipe = { ...PLAIN, ...recipe, nodes: recipe.positions.length + 1 };
  const nodes = [
    ...Array.from({ length: common.nodes }, (_, i) => nodeOf(common, `node-${i}`, i === 0)),
    ...(unconnected ? [nodeOf(common, "a-stranger", false)] : []),
  ];
  const positions = [{ x: 0, y: 0 }, ...recipe.positions, ...(unconnected ? [FAR] : [])];
  const shadowing = streamKey(recipe.seed, "shadowing");
  const path = {
    exponent: 3,
    referenceLoss: 46.6777,
    referenceDistance: 1,
    shadowing: recipe.shadowingDb,
    asymmetry: 0,
  };
  const medium: Ieee802154Spec = {
    kind: "ieee802154",
    rows: buildRowsFromPositions({
      positions,
      pathLoss: logDistance.build(path, { nodeKeys: nodes.map(({ name }) => deriveKey(shadowing, name)) }),
      transmitPowerDbm: 0,
      noiseDbm: nodes.map(() => noiseFloorDbm(layer, SENSITIVITY_DBM)),
      lockThresholdDb: LOCK_THRESHOLD_DB,
      culling: { kind: "none" },
    }),
    listening: nodes.map(() => ({ kind: "always-on" })),
    transmitPowerDbm: 0,
    lockThresholdDb: LOCK_THRESHOLD_DB,
    ccaAboveNoiseDb: aboveNoiseDb(layer, CCA_ABOVE_SENSITIVITY_DB),
    loss: createBernoulli(0),
    errorRule: "physical",
    access: "csma-ca",
    queueFrames: recipe.queueFrames,
  };
  return {
    seed: recipe.seed,
    durationUs: recipe.bootSpreadUs + recipe.periodUs * (recipe.samples + 1) + 5_000_000,
    epochMs: 1_767_225_600_000,
    nodes,
    medium: { ...medium, listening: listeningOf(recipe, medium, unconnected) },
    digestWindowUs: 1_000_000,
  };
}

/** Replaces polling leaves with CSL leaves. The relays must be always on. */
export function withWindows(spec: WorldSpec, periodUs = 1_000_000): WorldSpec {
  const medium = spec.medium as Ieee802154Spec;
  const listening = medium.listening.map((policy): ListeningSpec => {
    if (policy.kind !== "sleepy-leaf") return policy;
    return { kind: "csl", periodUs, timeoutUs: 20_000_000, clockTolerancePpm: 20 };
  });
  return { ...spec, medium: { ...medium, listening } };
}

const PHASES = {
  "always-on": "independent",
  "lpl-independent": "independent",
  "lpl-locked": "locked",
  "lpl-steered": "steered",
  mixed: "independent",
} as const;

/**
 * The gateway is always on. Relays and nodes without a parent are never sleepy leaves. The unconnected node uses a MAC mode
 * that another node already has, since strobing is a network-wide setting.
 */
function listeningOf(recipe: RadioRecipe, medium: Ieee802154Spec, hasUnconnected: boolean): ListeningSpec[] {
  const count = recipe.positions.length + 1;
  const phase = PHASES[recipe.listening];
  const lpl: ListeningSpec = {
    kind: "lpl",
    intervalUs: LPL_US,
    guardUs: 1000,
    phase,
    spreadUs: 500,
    clockTolerancePpm: recipe.clockDriftPpm,
  };
  // Compute routes as if all nodes were duty-cycled, so that any sleeping node can be woken by its parent.
  const asleep = medium.listening.map((policy, node) => (node === 0 ? policy : lpl));
  const { graph, meanLoss } = createMedium({ ...medium, listening: asleep }).reachability();
  const routes = new Routes(graph, [0], meanLoss);
  const parents = new Set(Array.from({ length: count }, (_, node) => routes.nextHopToGateway(node)));
  const policies = Array.from({ length: count }, (_, node): ListeningSpec => {
    const isLeaf = !parents.has(node) && routes.nextHopToGateway(node) !== undefined;
    if (recipe.sleepyLeaves && isLeaf) return { kind: "sleepy-leaf", pollIntervalUs: 1_000_000 };
    const isOn = node === 0 || recipe.listening === "always-on" || (recipe.listening === "mixed" && node % 2 === 1);
    return isOn ? { kind: "always-on" } : lpl;
  });
  if (hasUnconnected) policies.push(policies.includes(lpl) ? lpl : { kind: "always-on" });
  return policies;
}
