/** Converts a scenario's `references` to metric values. */
import { US_PER_S } from "../../models/base/units.ts";
import type { Settings } from "../scenario/resolved.ts";
import type { Reference } from "./result.ts";
import { buildBoard } from "./setup/board.ts";

/** The `references` field of a result or study; absent if the scenario has none. */
export function referenceValues({ references = [], nodes }: Settings): { readonly references?: readonly Reference[] } {
  if (references.length === 0) return {};
  const { supplyV } = buildBoard({ board: nodes.board });
  return {
    references: references.map(({ protocol, source, messages, bytes, pdr, latency, charge, lifetime }) => {
      const values = {
        transmissions: messages,
        bytesOnAir: bytes,
        deliveryRatio: pdr,
        "latencyS.p50": latency && latency / US_PER_S,
        energyJ: charge && charge * supplyV,
        "lifeDays.firstDead": lifetime,
      };
      const defined = Object.entries(values).filter((entry): entry is [string, number] => entry[1] !== undefined);
      return { protocol, source, values: Object.fromEntries(defined), supplyV };
    }),
  };
}
