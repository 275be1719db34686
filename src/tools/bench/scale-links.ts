/**
 * A large grid of abstract links with four neighbours per node, a gateway at the centre of each 7 × 7 block, and the sensors
 * and batteries of the factory hall. It has every simulation cost except the radio's.
 */
import { createKibam } from "../../../models/battery/kibam.ts";
import { nrf52840 } from "../../../models/board/nrf52-boards.ts";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import { episodes } from "../../../models/sensor/episode-sensor.ts";
import type { Graph } from "../../../models/topology/topology.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { buildNodes } from "../../run/setup/nodes.ts";

const US_PER_S = 1e6;
const US_PER_MIN = 60 * US_PER_S;
const BLOCK = 7;
const MIDDLE = 3;
const COULOMBS = 7200; // 2000 mAh

export function linkField(nodes: number, minutes: number, seed: string): WorldSpec {
  const columns = Math.ceil(Math.sqrt(nodes));
  const isGateway = (node: number) =>
    (node % columns) % BLOCK === MIDDLE && Math.floor(node / columns) % BLOCK === MIDDLE;
  const durationUs = minutes * US_PER_MIN;
  const sensor = episodes.build(
    {
      every: US_PER_MIN,
      arrivals: undefined,
      jitter: undefined,
      baseline: 50,
      noise: 2,
      episode: { every: 30 * US_PER_MIN, lasts: 2 * US_PER_MIN, magnitude: [15, 30], radius: undefined },
    },
    { text: () => "" },
  );
  const source = { sensor, path: ["sensor"] };
  const battery = createKibam({ capacityC: COULOMBS, availableFraction: 0.625, recoveryPerS: 1e-4 });
  const vertices = Array.from({ length: nodes }, (_, node) => ({
    name: `node-${node + 1}`,
    isGateway: isGateway(node),
  }));
  return {
    seed,
    durationUs,
    epochMs: 1_767_225_600_000,
    nodes: buildNodes(
      vertices,
      (node) => (vertices[node].isGateway ? undefined : source),
      () => ({ board: nrf52840, battery }),
      {
        seed,
        bootSpreadUs: 10 * US_PER_S,
        clockDriftPpm: 20,
        samplingPhase: "random",
        durationUs,
      },
    ),
    medium: {
      kind: "links",
      graph: grid(nodes, columns),
      shared: true,
      latencyUs: [1000, 1000],
      bitRate: 250_000,
      headerBytes: 17,
      loss: createBernoulli(0.02),
      retries: 3,
      queueFrames: 8,
      transmitPowerDbm: 0,
    },
    digestWindowUs: US_PER_MIN,
  };
}

function grid(order: number, columns: number): Graph {
  const neighbours = Array.from({ length: order }, (_, node) => {
    const column = node % columns;
    const list = [node - columns, column > 0 ? node - 1 : -1, column < columns - 1 ? node + 1 : -1, node + columns];
    return [...list.filter((other) => other >= 0 && other < order)]; // copying drops the array's spare capacity
  });
  return { order, neighbours };
}
