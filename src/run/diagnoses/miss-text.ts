/** Words the causes of missing deliveries. */
import type { DiagnosticCode } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatShare } from "../../../models/base/number-format.ts";
import { formatNameList } from "../../../models/base/text-format.ts";
import { formatClock } from "../text/time-format.ts";
import type { MissCause } from "./miss-judge.ts";
import type { MissingDeliveries } from "./missing-deliveries.ts";

interface CauseText {
  /** It follows "because" or, for `fault-overflow`, "during". */
  readonly clause: (nodes: string, during?: MissCause) => string;
  readonly path?: string;
  /** It concerns the measurement; changes to the network are tried instead. */
  readonly advice?: string;
  /** The diagnostics that report the same cause in more detail. */
  readonly namedBy?: readonly DiagnosticCode[];
}

const FAULT_PHRASES: { readonly [cause in MissCause]?: string } = {
  "receiver-down": "an outage of",
  jammed: "jamming at",
  partition: "a cut of the links of",
};

const NOTICE_SOONER =
  "A sender notices that only when an answer fails to come: for MQTT-SN, write qos: 1, or qos: 0 with a keepAlive of minutes; for CoAP, confirmable: true, or a maxAge of minutes.";

export const CAUSE_TEXTS: { readonly [cause in MissCause]: CauseText } = {
  "no-path": {
    clause: () => "no path of reliable links and relays leads to their receiver",
    namedBy: ["out-of-range", "beyond-access-point", "no-scanner", "relays-asleep", "no-relay"],
  },
  "hop-limit": { clause: () => "their receiver is beyond the hop limit", namedBy: ["ttl-too-low", "hop-limit"] },
  "not-booted": {
    clause: () => "their receiver or a relay had not booted yet",
    path: "warmup",
    advice: "To leave that time out, let warmup cover the boots (nodes.bootSpread).",
  },
  "not-added": { clause: (nodes) => `a fault added ${nodes} late`, path: "faults" },
  "receiver-down": {
    clause: (nodes) => `of an outage of ${nodes}`,
    path: "faults",
    namedBy: ["relay-down", "no-subscriber", "guest-crashed"],
  },
  jammed: { clause: (nodes) => `of jamming at ${nodes}`, path: "faults" },
  partition: { clause: (nodes) => `a fault cut links of ${nodes}`, path: "faults" },
  "not-aligned": {
    clause: () => "their sender or receiver was not aligned",
    path: "protocols.*.alignment",
    namedBy: ["startup-unfinished", "no-handshake"],
  },
  "unknown-space": {
    clause: () => "receivers rejected the frames of other embedding spaces (alignment)",
    path: "protocols.*.alignment",
  },
  suppressed: {
    clause: () => "receivers dropped them on purpose, as similar to earlier ones (semanticDedup)",
    path: "protocols.*.semanticDedup",
  },
  "not-accepted": {
    clause: () => "the receivers' filters dropped them on purpose (filter.scope)",
    path: "protocols.*.filter.scope",
  },
  withheld: { clause: () => "a relay chose not to forward them" },
  "link-loss": { clause: () => "of weak or lossy links" },
  collision: { clause: () => "their frames collided, or found the channel busy", namedBy: ["congestion"] },
  "not-listening": {
    clause: () => "a receiver was not listening for their frames",
    path: "radio",
    namedBy: ["deaf-subscribers", "no-uplink", "no-scanner", "outside-guard"],
  },
  "queue-full": {
    clause: () => "their frames found a transmit queue full",
    path: "radio.queue",
    namedBy: ["burst-overflow", "queue-too-short", "no-uplink"],
  },
  "cell-full": { clause: () => "a queue was full of frames that waited for a TSCH cell", namedBy: ["cell-full"] },
  "switch-full": { clause: () => "the switch's buffer was full" },
  overflow: { clause: () => "the protocol's own queue was full", namedBy: ["congestion", "no-handshake"] },
  "fault-overflow": {
    clause: (nodes, during) => `${(during && FAULT_PHRASES[during]) ?? "a fault at"} ${nodes}`,
    path: "faults",
    namedBy: ["relay-down", "no-subscriber", "guest-crashed"],
  },
  "gateway-down": {
    clause: () => "their senders kept addressing a gateway that was down",
    path: "protocols.*",
    advice: NOTICE_SOONER,
  },
  "no-keys": {
    clause: (nodes) => `${nodes} lacked their senders' DTLS keys`,
    path: "protocols.*",
    advice: NOTICE_SOONER,
  },
  "unknown-client": {
    clause: (nodes) => `${nodes} had no session for their senders`,
    path: "protocols.*",
    advice: NOTICE_SOONER,
  },
  erased: {
    clause: (nodes) => `outages of ${nodes} erased readings that waited to be sent`,
    path: "faults",
  },
  backlog: { clause: () => "of a backlog: older messages were still arriving when they were due" },
  congestion: { clause: () => "the channel was overloaded", namedBy: ["congestion"] },
  "duty-cycle": {
    clause: (nodes) => `${nodes} reached the duty-cycle limit (radio.region)`,
    path: "radio.region",
    namedBy: ["duty-cycle", "duty-cycle-drops"],
  },
  "not-routed": { clause: () => "a node had no route, or had not joined", namedBy: ["no-route", "objective-refuses"] },
  "not-synchronised": { clause: () => "a TSCH node was not synchronised", namedBy: ["not-synchronised"] },
  "no-subscriber": { clause: () => "their destination had no subscription", namedBy: ["no-subscriber"] },
  "too-long": { clause: () => "they did not fit into a packet", namedBy: ["too-long"] },
  "not-reassembled": {
    clause: (nodes) => `${nodes} had no buffer to reassemble their fragments, or had given them up`,
  },
  unknown: {
    clause: () => "",
    // These causes leave no loss on a path.
    namedBy: ["wrong-receiver", "guest-crashed", "no-uplink", "no-handshake", "deaf-subscribers"],
  },
};

/** "120 of 400 deliveries are missing, about 85 % of them because of an outage of the gateway." */
export function describeMissing(found: MissingDeliveries, noun = "deliveries"): string {
  const { droppedAtSource, cause } = found;
  // Counted drops precede a judged cause, unless they are that cause.
  const drops =
    droppedAtSource === undefined || cause.endsWith("overflow")
      ? ""
      : `${droppedAtSource} messages were dropped at their source by full queues. `;
  return drops + describeCause(found, noun);
}

function describeCause(found: MissingDeliveries, noun: string): string {
  const { deliveries, expectedDeliveries, cause, during, count, sampled, nodes, sampledUntilUs } = found;
  const missing = expectedDeliveries - deliveries;
  const summary = `${missing} of ${expectedDeliveries} ${noun} ${missing === 1 ? "is" : "are"} missing`;
  const whole = sampledUntilUs === undefined ? "them" : `those before ${formatClock(sampledUntilUs)}`;
  const [about, all] = sampled < missing ? ["about ", "all or nearly all"] : ["", "all"];
  const share = count === sampled ? all : `${about}${formatShare(count / sampled)}`;
  const part = `${share} of ${whole}`;
  if (cause === "unknown") return `${summary}. The cause${count < sampled ? ` of ${part}` : ""} is not known.`;
  return joinCause(summary, cause, describeNodes(nodes), during, part);
}

/**
 * Adds their cause to a statement that deliveries are missing. Drops during a fault are stated and not blamed, since the fault may also
 * take the messages that a longer queue keeps.
 * @param part the share that the cause covers, such as "about 85 % of them"
 */
export function joinCause(summary: string, cause: MissCause, nodes: string, during?: MissCause, part?: string): string {
  const clause = CAUSE_TEXTS[cause].clause(nodes, during);
  if (cause === "fault-overflow")
    return `${summary}. The senders' queues dropped ${part ?? "messages"} during ${clause}.`;
  return `${summary}${part === undefined ? "" : `, ${part}`} because ${clause}.`;
}

/** Lists nodes in a sentence, where the name of a single gateway needs an article. */
export function describeNodes(names: readonly string[]): string {
  return formatNameList(names.map((name) => (name === "gateway" ? "the gateway" : name)));
}
