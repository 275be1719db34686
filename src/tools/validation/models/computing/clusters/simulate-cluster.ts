/** Simulates a published cluster with the `inference` protocol. */

import { US_PER_S } from "../../../../../../models/base/units.ts";
import { defineComputer } from "../../../../../../models/board/computer/computer.ts";
import type { Observer } from "../../../../../../sim/observer.ts";
import type { MachineSpeed } from "../../../../../../sim/protocol/framework/machine.ts";
import { World } from "../../../../../../sim/world.ts";
import type { NodeSpec, WorldSpec } from "../../../../../../sim/world-spec.ts";
import type { Cluster, ClusterNetwork } from "../../../../../addons/language-models/cluster/published/published-run.ts";
import { localNetworks } from "../../../../../addons/language-models/models/local-networks.ts";
import { inference } from "../../../../../addons/language-models/protocol/inference/inference.ts";
import {
  type InferenceSettings,
  inferenceSettings,
} from "../../../../../addons/language-models/protocol/inference/settings.ts";
import { describeMachines } from "../../../../../run/plan/machines.ts";
import { buildLinkNetwork } from "../../../../../run/site/link-network.ts";
import { parseTimeUs } from "../../../../../scenario/quantity.ts";

/** The simulation advances in these steps until enough tokens have arrived. */
const STEP_US = 1000;
const DURATION_US = 1000 * US_PER_S;
const SEED = "published clusters";
/** Linux TCP_RTO_MIN. Has no effect, since nothing is lost. */
const TIMEOUT_US = 200_000;

const OPTIONAL_MODEL_FIELDS = {
  queryWidth: undefined,
  experts: undefined,
  tables: undefined,
  expertBits: undefined,
  outputBits: undefined,
};

/**
 * Returns the simulated tokens per second, over all users.
 * @throws Error if too few tokens are generated
 */
export function simulatedTokensPerS({ model, machines, network, settings }: Cluster): number {
  const nodes = machines.map(buildMachineNode);
  const all = { ...defaultInferenceSettings(), model: { ...OPTIONAL_MODEL_FIELDS, ...model }, ...settings };
  const { users } = all;
  const context = { encoder: undefined, epochMs: 0, audience: "all", machines: () => describeMachines(nodes) } as const;
  const timesUs: number[] = [];
  const noted: Observer["noted"] = (_node, fact, atUs) => {
    if (fact === "first-token" || fact === "token") timesUs.push(atUs);
  };
  const world = new World(buildWorldSpec(nodes, network), inference.build(all, context), [{ noted }]);
  const last = users * (1 + timedTokens(network));
  for (let untilUs = STEP_US; timesUs.length < last; untilUs += STEP_US) {
    if (untilUs > DURATION_US) throw new Error("A published cluster writes nothing.");
    world.runUntil(untilUs);
  }
  return (US_PER_S * (last - users)) / (timesUs[last - 1] - timesUs[users - 1]);
}

/** Tokens timed per user after the first; one suffices if delays are constant. */
function timedTokens({ network, roundTrip = localNetworks[network].roundTripUs }: ClusterNetwork): number {
  return typeof roundTrip === "number" || roundTrip[0] === roundTrip[1] ? 1 : 50;
}

function buildMachineNode({ memoryBytes, bytesPerS, layerUs, operationsPerS }: MachineSpeed, place: number): NodeSpec {
  const board = defineComputer({
    ...{
      name: "a machine",
      summary: "A machine of a published run.",
      source: "the run",
      diskBytesPerS: 1,
      idleW: 0,
      busyW: 1,
    },
    ...{ memoryBytes, bandwidthBytesPerS: bytesPerS, layerUs, operationsPerS },
  });
  const common = { isGateway: false, battery: undefined, sensor: undefined, bootUs: 0, clockDriftPpm: 0 };
  return { ...common, name: `machine-${place + 1}`, board };
}

function buildWorldSpec(nodes: readonly NodeSpec[], network: ClusterNetwork): WorldSpec {
  const { medium } = buildLinkNetwork({
    ...{ seed: SEED, gateways: 0, transmitPowerDbm: 0, text: () => "" },
    names: nodes.map(({ name }) => name),
    topology: {
      ...{ kind: "complete", medium: "point-to-point", gateway: "first" },
      link: {
        roundTrip: undefined,
        bitRate: undefined,
        buffer: undefined,
        ...network,
        kind: "switched",
        timeout: TIMEOUT_US,
      },
    },
  });
  return { seed: SEED, durationUs: DURATION_US, epochMs: 0, nodes, medium, digestWindowUs: DURATION_US };
}

/** Short enough for the KV cache not to matter; the sources give no lengths. */
const PROMPT = 1;
const ANSWER = 1000;
/** Returns the scenario defaults, except that hidden states are sent as raw tensors. */
export const defaultInferenceSettings = (): Omit<InferenceSettings, "model" | "split"> => ({
  machines: undefined,
  layers: undefined,
  users: 1,
  batch: 1,
  prompt: PROMPT,
  answer: ANSWER,
  states: "f16",
  kept: 0,
  format: "tensor",
  // Software overhead per hidden state sent, as for the programs to which the default was fitted.
  handling: parseTimeUs(inferenceSettings.handling.default),
  sums: { perLayer: 2, through: "all" },
});
