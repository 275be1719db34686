import { evaluateEstimates } from "../evaluation/evaluate.ts";
import type { Evaluation } from "../evaluation/evaluation-result.ts";
import { settlingTimeUs } from "../metrics/settling.ts";
import type { ProtocolRun } from "./record.ts";

/** Compares the subscribers' estimates with the ground truth. */
export function evaluateRun({
  builtWorld,
  builtProtocol,
  world,
  recorders: { record, estimates },
}: ProtocolRun): Evaluation {
  const { nodes, durationUs, warmupUs } = builtWorld.world;
  const input = {
    ...builtWorld.audience,
    nodes,
    durationUs,
    warmupUs,
    heartbeats: builtProtocol.heartbeats,
    diedUs: world.diedUs,
    outages: (node: number) => world.power.outagesOf(node),
    settlingUs: settlingTimeUs(record, world, "sample"),
    encoderOfNode: builtProtocol.encoderOfNode,
    levelWidth: builtProtocol.encoder?.encoder.levelWidth,
    // A reading that a full queue dropped was not published either.
    filtersCrossings: (node: number) => builtProtocol.filtersCrossings && record.droppedAtSource[node] === 0,
  };
  return evaluateEstimates(estimates, input, builtWorld.context.trafficBytes === undefined ? undefined : record);
}
