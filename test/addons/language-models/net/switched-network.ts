/** Runs a switched network in isolation and logs its listener calls. */
import { selectProcessor } from "../../../../models/accelerator/processor.ts";
import { deriveKey, RngKeyArray, streamKey } from "../../../../models/base/random.ts";
import { boardCatalogue } from "../../../../models/board/catalogue.ts";
import { EnergyLedger } from "../../../../sim/energy/ledger.ts";
import type { WorldFault } from "../../../../sim/faults/fault.ts";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { DuplicateFilter } from "../../../../sim/net/duplicate-filter.ts";
import type { FrameOutcome } from "../../../../sim/net/frame-outcome.ts";
import { linkMedium } from "../../../../sim/net/link-medium.ts";
import type { LinkMediumSpec } from "../../../../sim/net/link-spec.ts";
import { LinkFaults } from "../../../../sim/net/loss-faults.ts";
import type { LinkLayerParts } from "../../../../sim/net/medium.ts";
import type { SwitchedChoice } from "../../../../src/addons/language-models/net/switched-link-kind.ts";
import { buildLinkNetwork } from "../../../../src/run/site/link-network.ts";

/** A message that a machine sends, or a machine that goes down or up. */
export type Action =
  | { readonly atUs: number; readonly from: number; readonly to: number; readonly bytes: number }
  | { readonly atUs: number; readonly turns: "down" | "up"; readonly node: number };

export interface NetworkLog {
  /** `act` is the index of the action that sent the message. */
  readonly arrived: { readonly atUs: number; readonly act: number; readonly to: number; readonly bytes: number }[];
  readonly outcomes: { readonly atUs: number; readonly to: number; readonly what: FrameOutcome }[];
  readonly onAir: { readonly atUs: number; readonly airtimeUs: number; readonly bytes: number }[];
  /** Send completions. */
  readonly sent: { readonly atUs: number; readonly act: number }[];
}

export function switchedSpec(machines: number, link: Partial<SwitchedChoice> = {}): LinkMediumSpec {
  const plan = buildLinkNetwork({
    seed: "switch",
    topology: {
      kind: "complete",
      medium: "point-to-point",
      gateway: "first",
      link: { kind: "switched", network: "gigabit", timeout: 200_000, ...link },
    },
    names: Array.from({ length: machines }, (_, i) => `machine-${i}`),
    gateways: 0,
    transmitPowerDbm: 0,
    text: () => "",
  });
  return plan.medium as LinkMediumSpec;
}

/** Runs the actions for one simulated hour. */
export function runActions(
  spec: LinkMediumSpec,
  acts: readonly Action[],
  faults: readonly WorldFault[] = [],
): NetworkLog {
  const log = { arrived: [], outcomes: [], onAir: [], sent: [] } as unknown as {
    -readonly [K in keyof NetworkLog]: NetworkLog[K];
  };
  const nodes = spec.graph.order;
  const kernel = new Kernel();
  const boards = Array.from({ length: nodes }, () => boardCatalogue.nrf52840);
  const processors = boards.map((board) => selectProcessor({ operations: 0, bytes: 0 }, { board }));
  const currents = boards.map(({ sleepA, radios }) => ({ ...radios.ieee802154, sleepA }));
  const ledger = new EnergyLedger(
    currents,
    processors,
    () => 0,
    () => 0,
  );
  const nothing = () => {};
  const nodeKeys = new RngKeyArray(nodes, (node) => deriveKey(streamKey("switch", "node"), `machine-${node}`));
  const carrier = linkMedium(spec).carrier({
    faults: LinkFaults.of(faults, { kernel, nodeKeys, seed: "switch", effectiveFaults: new Set() }),
    kernel,
    ledger,
    seed: "switch",
    nodeKeys,
    echoes: new DuplicateFilter(nodes, () => undefined),
    listener: {
      echoArrived: nothing,
      frameArrived: (to, frame) =>
        log.arrived.push({
          atUs: kernel.nowUs,
          act: new DataView(frame.buffer, frame.byteOffset).getUint16(0),
          to,
          bytes: frame.length,
        }),
      frameOutcome: (to, _from, what) => log.outcomes.push({ atUs: kernel.nowUs, to, what }),
      frameOutcomes: nothing,
      frameOnAir: (_node, airtimeUs, bytes) => log.onAir.push({ atUs: kernel.nowUs, airtimeUs, bytes }),
      copiesOnAir: nothing,
      sendEnded: (_node, act) => log.sent.push({ atUs: kernel.nowUs, act }),
      beforeLoadChange: nothing,
      afterLoadChange: nothing,
    },
  } as LinkLayerParts);
  const kind = kernel.register("act", (node, index) => {
    const act = acts[index]!;
    if ("turns" in act) {
      if (act.turns === "down") {
        carrier.nodeDown(node);
        ledger.powerDown(node, kernel.nowUs);
      } else {
        ledger.powerUp(node, kernel.nowUs);
        carrier.nodeUp(node);
      }
    } else if (ledger.isUp(node)) {
      const frame = carrier.buffer(act.bytes).fill(index & 255);
      new DataView(frame.buffer, frame.byteOffset).setUint16(0, index);
      carrier.send(node, act.to, frame, index);
    }
  });
  for (let node = 0; node < nodes; node++) {
    ledger.powerUp(node, 0);
    carrier.nodeUp(node);
  }
  acts.forEach((act, index) => {
    kernel.schedule(act.atUs, "turns" in act ? act.node : act.from, kind, index);
  });
  kernel.runUntil(3.6e9);
  return log;
}
