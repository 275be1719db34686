/** CoAP protocol definition and settings: nodes are servers, and the gateway observes their readings. */
import type { Host, PlainData, Protocol, ProtocolNode } from "../../../host.ts";
import { CROWDED_OUT_FACT, FORWARDING_FACTS } from "../../mesh/facts.ts";
import {
  defineProtocol,
  type ProtocolContext,
  ProtocolSettingError,
  type SignOfLife,
} from "../../mesh/protocol-model.ts";
import { paceOf, silenceUsOf } from "../../mesh/report-pace.ts";
import { batchNotes, batchUs, everySampleSign } from "../batch.ts";
import { encodeReadings } from "../payload.ts";
import { deadbandNotes, reportingWork } from "../report-rule.ts";
import { usualReading, writtenAs } from "../written-as.ts";
import { encodeMessage } from "./codec.ts";
import { CoapGatewayNode } from "./gateway-node.ts";
import { notification, TOKEN_BYTES } from "./notification.ts";
import { CoapServerNode } from "./server-node.ts";
import type { ServerSettings } from "./server-settings.ts";
import { COAP_PARAMETERS, type CoapValues } from "./settings.ts";

const US_PER_S = 1_000_000;
const DAY_US = 86_400 * US_PER_S;
/** Encodes to two bytes, like most Observe values. */
const USUAL_SEQUENCE = 1000;
/** Segments of unreserved characters (RFC 3986 §2.3), which need no escape in links. */
const PATH = /^[\w.~-]+(\/[\w.~-]+)*$/;

function build(values: CoapValues, context: ProtocolContext): Protocol {
  checkAudience(context);
  const settings = settingsOf(values, context);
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
function checkAudience({ audience, gateways }: ProtocolContext): void {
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

function settingsOf(values: CoapValues, context: ProtocolContext): ServerSettings {
  const { path, confirmable, delta, queueMessages } = values;
  if (!PATH.test(path))
    throw new ProtocolSettingError(
      `the path "${path}" is not made of letters, digits and . _ ~ - with single slashes between`,
      ["path"],
      "write sensors/reading, for example",
    );
  const format = writtenAs(values, context);
  const maxAgeS = Math.floor(silenceUs(values, context) / US_PER_S);
  const pace = paceOf(context, delta === undefined ? "samples" : "changes");
  return { pace, path, confirmable, delta, format, batchUs: batchUs(values), maxAgeS, queueReadings: queueMessages };
}

function notes(values: CoapValues, context: ProtocolContext): string[] {
  const said = [reportNote(values, context)];
  said.push(...deadbandNotes(values.delta, context), ...batchNotes(values.batch, context));
  if (values.confirmable) said.push("Each reading is acknowledged by the gateway with 4 bytes.");
  said.push("The processor's work for composing a message is not counted; its bytes and airtime are.");
  return said;
}

function warnings(_values: CoapValues, { hearsAfterSending }: ProtocolContext): string[] {
  if (hearsAfterSending !== true) return [];
  return [
    "the gateway's requests wait here until a node has sent something, one after each transmission, while CoAP repeats them after 2 to 3 s (RFC 7252), which fills the channel and loses readings. Devices that fetch what waits with an empty frame, as LoRaMac-node's do, are not modelled.",
  ];
}

/** Longest gap between a live node's messages; batches may be up to twice the batching delay apart. */
function silenceUs({ maxAge, batch }: CoapValues, context: ProtocolContext): number {
  const longestUs = maxAge ?? silenceUsOf(context) ?? DAY_US;
  return Math.min(batch === "off" ? longestUs : Math.max(longestUs, 2 * batch), DAY_US);
}

/** Describes a typical report's size and frame count. */
function reportNote(values: CoapValues, context: ProtocolContext): string {
  const settings = settingsOf(values, context);
  const payload = encodeReadings([usualReading(context)], settings.format);
  const token = new Uint8Array(TOKEN_BYTES);
  const bytes = encodeMessage(
    notification(settings, { type: "non", id: 1, token, sequence: USUAL_SEQUENCE, payload }),
  ).length;
  const frames = context.datagramFrames?.(bytes);
  const travels = frames === undefined ? "" : `, in ${frames === 1 ? "one frame" : `${frames} frames`}`;
  return `A report is a notification of about ${bytes} bytes in a UDP datagram${travels}.`;
}

function signsOfLife(values: CoapValues, context: ProtocolContext): SignOfLife[] {
  const silence: SignOfLife = { everyUs: silenceUs(values, context), carriedBy: "messages" };
  return values.delta === undefined ? [everySampleSign(values.batch), silence] : [silence];
}

const { duplicate, malformed } = FORWARDING_FACTS;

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
    ...CROWDED_OUT_FACT,
    "given-up": "a confirmable message was repeated as often as allowed, and never acknowledged",
    outdated: "a reading arrived after a newer one, and was discarded",
  },
});
