/** CoAP protocol definition and settings: nodes are servers, and the gateway observes their readings. */
import type { Host, PlainData, Protocol, ProtocolNode } from "../../../host.ts";
import { CROWDED_OUT_COUNTER, FORWARDING_COUNTERS } from "../../mesh/facts.ts";
import {
  defineProtocol,
  type ProtocolContext,
  ProtocolSettingError,
  type SignOfLife,
} from "../../mesh/protocol-model.ts";
import { rateLimitSettings, defaultHeartbeatUs } from "../../mesh/report-pace.ts";
import { batchNotes, batchUs, everySampleHeartbeat } from "../batch.ts";
import { encodeReadings } from "../payload.ts";
import { deadbandNotes, reportingWork } from "../report-rule.ts";
import { typicalReading, resolvePayloadFormat } from "../written-as.ts";
import { encodeMessage } from "./codec.ts";
import { CoapGatewayNode } from "./gateway-node.ts";
import { buildNotification, TOKEN_BYTES } from "./notification.ts";
import { CoapServerNode } from "./server-node.ts";
import type { ServerSettings } from "./server-settings.ts";
import { COAP_PARAMETERS, type CoapValues } from "./settings.ts";

const US_PER_S = 1_000_000;
const DAY_US = 86_400 * US_PER_S;
/** Encodes to two bytes, like most Observe values. */
const TYPICAL_SEQUENCE = 1000;
/** Segments of unreserved characters (RFC 3986 §2.3), which need no escape in links. */
const PATH = /^[\w.~-]+(\/[\w.~-]+)*$/;

function build(values: CoapValues, context: ProtocolContext): Protocol {
  requireGatewaySink(context);
  const settings = resolveServerSettings(values, context);
  const make = (host: Host, state?: PlainData): ProtocolNode =>
    host.isGateway ? new CoapGatewayNode(host, settings, state) : new CoapServerNode(host, settings, state);
  return {
    sampleWork: reportingWork(values, context),
    usesDatagrams: true,
    create: (host) => make(host),
    restore: make,
  };
}

/** @throws ProtocolSettingError unless a gateway exists and is the only subscriber */
function requireGatewaySink({ audience, gateways }: ProtocolContext): void {
  if (audience !== "sink")
    throw new ProtocolSettingError(
      "CoAP nodes are observed by their gateway, so readings reach no other node",
      [],
      "write audience: sink, or take mqtt",
    );
  if (gateways === 0)
    throw new ProtocolSettingError(
      "CoAP nodes need a gateway that observes them, and there is none",
      [],
      "write nodes: { gateways: 1 }",
    );
}

function resolveServerSettings(values: CoapValues, context: ProtocolContext): ServerSettings {
  const { path, confirmable, delta, queueMessages } = values;
  if (!PATH.test(path))
    throw new ProtocolSettingError(
      `the path "${path}" is not made of letters, digits and . _ ~ - with single slashes between`,
      ["path"],
      "write sensors/reading, for example",
    );
  const format = resolvePayloadFormat(values, context);
  const maxAgeS = Math.floor(silenceUs(values, context) / US_PER_S);
  const pace = rateLimitSettings(context, delta === undefined ? "samples" : "changes");
  return { pace, path, confirmable, delta, format, batchUs: batchUs(values), maxAgeS, queueReadings: queueMessages };
}

function notes(values: CoapValues, context: ProtocolContext): string[] {
  const lines = [reportNote(values, context)];
  lines.push(...deadbandNotes(values.delta, context), ...batchNotes(values.batch, context));
  if (values.confirmable) lines.push("Each reading is acknowledged by the gateway with 4 bytes.");
  lines.push("The processor's work for composing a message is not counted; its bytes and airtime are.");
  return lines;
}

function warnings(_values: CoapValues, { hearsAfterSending }: ProtocolContext): string[] {
  if (hearsAfterSending !== true) return [];
  return [
    "the gateway's requests wait here until a node has sent something, one after each transmission, while CoAP repeats them after 2 to 3 s (RFC 7252), which fills the channel and loses readings. Devices that fetch what waits with an empty frame, as LoRaMac-node's do, are not modelled.",
  ];
}

/** Longest gap between a live node's messages; batches may be up to twice the batching delay apart. */
function silenceUs({ maxAge, batch }: CoapValues, context: ProtocolContext): number {
  const longestUs = maxAge ?? defaultHeartbeatUs(context) ?? DAY_US;
  return Math.min(batch === "off" ? longestUs : Math.max(longestUs, 2 * batch), DAY_US);
}

/** Describes a typical report's size and frame count. */
function reportNote(values: CoapValues, context: ProtocolContext): string {
  const settings = resolveServerSettings(values, context);
  const payload = encodeReadings([typicalReading(context)], settings.format);
  const token = new Uint8Array(TOKEN_BYTES);
  const bytes = encodeMessage(
    buildNotification(settings, { type: "non", id: 1, token, sequence: TYPICAL_SEQUENCE, payload }),
  ).length;
  const frames = context.datagramFrames?.(bytes);
  const travels = frames === undefined ? "" : `, in ${frames === 1 ? "one frame" : `${frames} frames`}`;
  return `A report is a notification of about ${bytes} bytes in a UDP datagram${travels}.`;
}

function signsOfLife(values: CoapValues, context: ProtocolContext): SignOfLife[] {
  const silence: SignOfLife = { everyUs: silenceUs(values, context), carriedBy: "messages" };
  return values.delta === undefined ? [everySampleHeartbeat(values.batch), silence] : [silence];
}

const { duplicate, malformed } = FORWARDING_COUNTERS;

export const coap = defineProtocol({
  summary: "CoAP over UDP: each node is a server, and the gateway observes its readings.",
  source: "RFC 7252 (CoAP), RFC 7641 (Observe), RFC 9176 §5 (registration with a resource directory)",
  parameters: COAP_PARAMETERS,
  build,
  notes,
  warnings,
  signsOfLife,
  carriesTexts: true,
  facts: {
    duplicate,
    malformed,
    ...CROWDED_OUT_COUNTER,
    "given-up": "a confirmable message was repeated as often as allowed, and never acknowledged",
    outdated: "a reading arrived after a newer one, and was discarded",
  },
});
