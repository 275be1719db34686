/** The experiment of `ns3-experiment.ts` on the MAC alone. */

import { deriveKey, RngKeyArray, type RngPurpose, streamKey } from "../../../../models/base/random.ts";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { TO_ALL } from "../../../../sim/net/air/channel-types.ts";
import { aboveNoiseDb } from "../../../../sim/net/air/physical-layer.ts";
import { FRAME_OUTCOMES } from "../../../../sim/net/frame-outcome.ts";
import { Mac, type RadioKeys } from "../../../../sim/radio/ieee802154/mac.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { CCA_ABOVE_SENSITIVITY_DB } from "../../../../sim/radio/ieee802154/standard.ts";
import {
  type GridOptions,
  gridRows,
  LOCK_THRESHOLD_DB,
  PAYLOAD_BYTES,
  PERIOD_US,
  startOffsetsUs,
} from "../../../../src/tools/bench/ns3-experiment.ts";

export interface GridResult {
  readonly sent: number;
  readonly received: number;
  readonly dropped: number;
  readonly events: number;
  readonly links: number;
  readonly outcomes: ReadonlyMap<string, number>;
  /** Order-sensitive hash of all deliveries. */
  readonly hash: number;
}

/** Sets up the experiment and returns a function that runs it. */
export function prepareGrid(options: GridOptions): () => GridResult {
  const { nodes } = options;
  const rows = gridRows(options);
  const kernel = new Kernel();
  const outcomes = new Map<string, number>();
  let sent = 0;
  let received = 0;
  let dropped = 0;
  let hash = 0;
  const medium = new Mac({
    kernel,
    keys: radioKeys(options.seed, nodes),
    rows,
    listening: Array.from({ length: nodes }, () => ({ kind: "always-on" })),
    listener: {
      deliver(receiver, _frame, from) {
        received++;
        hash = (Math.imul(hash, 31) + receiver * 65537 + from) | 0;
      },
      sendEnded(_node, _token, outcome) {
        if (outcome === "dropped") dropped++;
      },
      radioState() {},
      book() {},
      frameOnAir() {},
      outcomeAt(_receiver, _transmitter, outcome) {
        outcomes.set(outcome, (outcomes.get(outcome) ?? 0) + 1);
      },
      outcomesAt(receivers, transmitter, numbers, count) {
        for (let i = 0; i < count; i++) this.outcomeAt(receivers[i], transmitter, FRAME_OUTCOMES[numbers[i]]);
      },
    },
    lockThresholdDb: LOCK_THRESHOLD_DB,
    ccaAboveNoiseDb: aboveNoiseDb(layer, CCA_ABOVE_SENSITIVITY_DB),
    errorRule: options.errorRule,
    access: "csma-ca",
    queueFrames: 8,
  });
  const frame = new Uint8Array(PAYLOAD_BYTES);
  const application = kernel.register("application", (node) => {
    sent++;
    medium.send(node, TO_ALL, frame, 0);
    kernel.schedule(kernel.nowUs + PERIOD_US, node, application);
  });
  const offsetsUs = startOffsetsUs(nodes);
  for (let node = 0; node < nodes; node++) {
    medium.powerUp(node);
    kernel.schedule(offsetsUs[node], node, application);
  }
  return () => {
    kernel.runUntil(options.seconds * PERIOD_US);
    return { sent, received, dropped, events: kernel.fired, links: rows.receiver.length, outcomes, hash };
  };
}

/** Keys of nodes named n0, n1, … */
export function radioKeys(seed: string, nodes: number): RadioKeys {
  const keys = (purpose: RngPurpose): RngKeyArray =>
    new RngKeyArray(nodes, (node) => deriveKey(streamKey(seed, purpose), `n${node}`));
  return { frameError: keys("frame-error"), backoff: keys("mac-backoff"), listeningPhase: keys("listening-phase") };
}
