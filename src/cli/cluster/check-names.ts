/** Validates the names in a cluster query before the simulator is loaded, which takes seconds. */
import type * as Effect from "effect/Effect";
import { parseMachines } from "../../features/cluster/machines.ts";
import { resolveModel } from "../../features/cluster/model-option.ts";
import { parseClusterNetwork } from "../../features/cluster/network-option.ts";
import { attemptSync, type Failure } from "../failure.ts";
import type { ClusterFlags } from "./run-cluster.ts";

type Names = Pick<ClusterFlags, "model" | "quantization" | "machines" | "network">;

/** Fails for an unknown model, machine or network. */
export function checkClusterNames({ model, quantization, machines, network }: Names): Effect.Effect<void, Failure> {
  return attemptSync(() => {
    if (model !== undefined) resolveModel(model, quantization);
    if (machines !== undefined) parseMachines(machines);
    parseClusterNetwork(network);
  });
}
