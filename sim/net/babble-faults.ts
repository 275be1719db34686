/** Babbling-node fault: a node keeps broadcasting garbage frames alongside its normal traffic. */

import { faultsOfKind, type WorldFault } from "../faults/fault.ts";
import { type FrameReceiver, type LinkLayer, UNTRACKED_TOKEN } from "./link-layer.ts";
import type { FaultParts } from "./loss-faults.ts";

/** Starts with the "not a LoWPAN frame" dispatch (RFC 4944, 5.1). Our choice: the length of a short message. */
const NOISE = new Uint8Array(64);

/** Schedules the garbage frames. Returns a receiver that hides their send outcomes from `upper`. */
export function startBabbling(
  upper: FrameReceiver,
  faults: readonly WorldFault[] | undefined,
  linkLayer: LinkLayer,
  parts: FaultParts,
): FrameReceiver {
  const babbling = faultsOfKind(faults, "babble");
  if (babbling.length === 0) return upper;
  const { kernel, ledger, effectiveFaults } = parts;
  const kind = kernel.register("babble", (node, faultIndex) => {
    const fault = babbling[faultIndex];
    if (kernel.nowUs >= fault.untilUs) return;
    kernel.after(fault.intervalUs, node, kind, faultIndex);
    if (!ledger.isUp(node)) return;
    effectiveFaults.add(fault);
    linkLayer.broadcast(node, NOISE, UNTRACKED_TOKEN, undefined);
  });
  for (const [which, { atUs, nodes }] of babbling.entries())
    for (const node of nodes) kernel.schedule(atUs, node, kind, which);
  return {
    frameArrived: (node, frame, from) => upper.frameArrived(node, frame, from),
    sendEnded: (node, token, outcome, transmissions) => {
      if (token !== UNTRACKED_TOKEN) upper.sendEnded(node, token, outcome, transmissions);
    },
  };
}
