/** Validates the names in a cluster query before the simulator is loaded, which takes seconds. */
import type * as Effect from "effect/Effect";
import { machinesOf } from "../../library/cluster/machines.ts";
import { modelOf } from "../../library/cluster/model.ts";
import { networkOf } from "../../library/cluster/network.ts";
import { type Failure, tried } from "../failure.ts";
import type { TypedForCluster } from "./clustered.ts";

type Names = Pick<TypedForCluster, "model" | "quantization" | "machines" | "network">;

/** Fails for an unknown model, machine or network. */
export function known({ model, quantization, machines, network }: Names): Effect.Effect<void, Failure> {
  return tried(() => {
    if (model !== undefined) modelOf(model, quantization);
    if (machines !== undefined) machinesOf(machines);
    networkOf(network);
  });
}
