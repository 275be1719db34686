/** The protocol `por`: Proof-of-Resonance without other traffic, to measure the cost of phase locking. */
import type { Host, PlainData, Protocol } from "../../../host.ts";
import { BaseNode } from "../../framework/base-node.ts";
import { FORWARDING_COUNTERS } from "../../framework/counters.ts";
import { defineProtocol } from "../../framework/protocol-model.ts";
import { withPhaseLock } from "./phase-locked-node.ts";
import {
  buildPhaseNetwork,
  inactivePhaseSettings,
  PHASE_COUNTERS,
  phaseNotes,
  phaseParameters,
  phaseWarnings,
} from "./settings.ts";

/** A node that sends nothing. */
class IdleNode extends BaseNode {
  readonly #host: Host;

  constructor(host: Host) {
    super();
    this.#host = host;
  }
  override onFrame(): void {
    this.#host.note("malformed");
  }
  snapshot(): PlainData {
    return null;
  }
}

const idleProtocol: Protocol = {
  needs: { broadcast: true },
  sampleWork: { operations: 0, bytes: 0 },
  create: (host) => new IdleNode(host),
  restore: (host) => new IdleNode(host),
};

export const por = defineProtocol({
  summary: "Synchronises nodes by phase-locked beacons and sends nothing else: the cost of synchronisation.",
  source: "SemeAIPletinnya/proof-of-resonance-online, carried over from a chain to a network",
  parameters: phaseParameters,
  profile: { isPhaseLock: true, events: "none", dissector: "resonance" },
  route: () => undefined,
  build: (settings) => withPhaseLock(idleProtocol, buildPhaseNetwork(settings)),
  inactiveSettings: inactivePhaseSettings,
  notes: (settings) => ["Nothing is sensed or reported, and sleepy nodes take no part.", ...phaseNotes(settings)],
  diagnostics: (settings, context) => phaseWarnings(settings, context, ""),
  heartbeats: () => [],
  needsNoSensor: true,
  carriesTexts: true,
  carriesWindows: true,
  facts: { malformed: FORWARDING_COUNTERS.malformed, ...PHASE_COUNTERS },
});
