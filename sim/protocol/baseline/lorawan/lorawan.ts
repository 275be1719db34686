/** LoRaWAN protocol definition: end devices, gateways, and a network server with an MQTT broker behind it. */
import type { Protocol } from "../../../host.ts";
import { FORWARDING_COUNTERS, OVERFLOW_COUNTER } from "../../mesh/facts.ts";
import {
  defineProtocol,
  type ProtocolContext,
  ProtocolSettingError,
  type SignOfLife,
} from "../../mesh/protocol-model.ts";
import { rateLimitSettings, defaultHeartbeatUs } from "../../mesh/report-pace.ts";
import { batchNotes, batchUs, everySampleHeartbeat } from "../batch.ts";
import { NumericIds } from "../name-numbers.ts";
import { BATCH_BYTES_MAX, encodeReadings, type Reading } from "../payload.ts";
import { deadbandNotes, reportingWork } from "../report-rule.ts";
import { typicalReading, resolvePayloadFormat } from "../written-as.ts";
import { LorawanDeviceNode, persistentDeviceState } from "./device-node.ts";
import { deviceStacks } from "./device-stacks.ts";
import { decodeFrame, OVERHEAD_BYTES } from "./frame.ts";
import { LorawanGatewayNode, persistentGatewayState } from "./gateway-node.ts";
import { decodeJoin } from "./join-frame.ts";
import { DEVICE_ADDRESS_MAX, type LorawanNetwork } from "./network.ts";
import { LORAWAN_PARAMETERS, type LorawanValues } from "./settings.ts";

function build(values: LorawanValues, context: ProtocolContext): Protocol {
  requireGatewaySink(context);
  const network = buildNetworkConfig(values, context);
  return {
    sampleWork: reportingWork(values, context),
    drivesRadio: true,
    usesLorawan: true,
    hasIntegrityCode: true,
    payloadBytesIn: (frame) => decodeFrame(frame)?.payload.length ?? 0,
    isSetUp: (frame) => decodeJoin(frame) !== undefined,
    messageBytes: OVERHEAD_BYTES + payloadBytes(values, context),
    create: (host) => (host.isGateway ? new LorawanGatewayNode(host, network) : new LorawanDeviceNode(host, network)),
    storedOf: (state) => ("server" in (state as object) ? persistentGatewayState(state) : persistentDeviceState(state, network)),
    restore: (host, state) =>
      host.isGateway ? new LorawanGatewayNode(host, network, state) : new LorawanDeviceNode(host, network, state),
  };
}

/** @throws ProtocolSettingError unless a gateway exists and is the only subscriber */
function requireGatewaySink({ audience, gateways }: ProtocolContext): void {
  if (audience !== "sink")
    throw new ProtocolSettingError(
      "LoRaWAN devices talk to gateways only, so readings reach no other node",
      [],
      "write audience: sink, or take a mesh such as meshtastic",
    );
  if (gateways === 0)
    throw new ProtocolSettingError("LoRaWAN needs a gateway, and there is none", [], "write nodes: { gateways: 1 }");
}

/**
 * Maximum payload, bytes; `undefined` if unlimited.
 * @throws ProtocolSettingError if a reading or the longest text does not fit
 */
function payloadLimit(values: LorawanValues, context: ProtocolContext): number | undefined {
  const frameBytes = context.lorawanFrameBytes?.();
  if (frameBytes === undefined) return undefined;
  const lengths = representativeReadings(context).map((one) => encodeReadings([one], resolvePayloadFormat(values, context)).length);
  const [needed, most] = [Math.max(...lengths), frameBytes - OVERHEAD_BYTES];
  if (needed <= most) return most;
  const isText = context.texts !== undefined;
  throw new ProtocolSettingError(
    `${isText ? "the longest text" : "a reading"} takes ${needed} bytes, and LoRaWAN allows ${most} at the slowest data rate in use`,
    ["payload"],
    `${isText ? "write payload: code, shorten texts" : "write payload: float"}, or give nodes a faster data rate: place them closer to gateways, or write radio.preset: DR5`,
  );
}

/** All texts, or one typical reading. */
function representativeReadings(context: ProtocolContext): readonly Reading[] {
  const typical = typicalReading(context);
  return context.texts === undefined ? [typical] : context.texts.texts.map((_, value) => ({ ...typical, value }));
}

function buildNetworkConfig(values: LorawanValues, context: ProtocolContext): LorawanNetwork {
  const { confirmed, transmissions, networkServer, joins, deviceStack, delta, queueMessages } = values;
  const payloadBytes = payloadLimit(values, context);
  return {
    addresses: new NumericIds(DEVICE_ADDRESS_MAX),
    reporter: {
      format: resolvePayloadFormat(values, context),
      delta,
      batchUs: batchUs(values),
      silenceUs: defaultHeartbeatUs(context),
      pace: rateLimitSettings(context, delta === undefined ? "samples" : "changes"),
      payloadBytes,
    },
    uplinks: { isConfirmed: confirmed, transmissions, payloadBytes, queueMessages },
    server: networkServer,
    joins,
    deviceStack,
  };
}

/** Payload size of one typical reading. */
function payloadBytes(values: LorawanValues, context: ProtocolContext): number {
  return encodeReadings([typicalReading(context)], resolvePayloadFormat(values, context)).length;
}

/** By the setting `joins`. */
const JOIN_NOTES = {
  again: "Devices joined the network before the run, and join again after they were without power.",
  true: "Devices join the network whenever they boot.",
  false: "Devices never have to join the network.",
} as const;

function notes(values: LorawanValues, context: ProtocolContext): string[] {
  const payload = payloadBytes(values, context);
  const lines = [
    `A report is a frame of ${OVERHEAD_BYTES + payload} bytes, ${payload} of them payload, to all gateways in reach. The network server forwards it to an MQTT broker, which delivers it to the subscribers.`,
  ];
  const bytes = Math.min(BATCH_BYTES_MAX, payloadLimit(values, context) ?? BATCH_BYTES_MAX);
  lines.push(...deadbandNotes(values.delta, context), ...batchNotes(values.batch, context, { bytes }));
  if (values.confirmed) lines.push("The network server acknowledges each message with a frame of 12 bytes.");
  lines.push(JOIN_NOTES[`${values.joins ?? "again"}`]);
  if (values.joins !== false) lines.push(`They ask to join as ${deviceStacks[values.deviceStack].summary}.`);
  lines.push("Encryption is a part of LoRaWAN, regardless of the security setting.");
  return lines;
}

function signsOfLife({ delta, batch }: LorawanValues, context: ProtocolContext): SignOfLife[] {
  const everyUs = defaultHeartbeatUs(context);
  return [
    ...(delta === undefined ? [everySampleHeartbeat(batch)] : []),
    ...(everyUs === undefined ? [] : [{ everyUs, carriedBy: "messages" } as const]),
  ];
}

const { duplicate, malformed } = FORWARDING_COUNTERS;

export const lorawan = defineProtocol({
  summary: "LoRaWAN class A: devices send to gateways, and readings reach an MQTT broker behind the network server.",
  source: "LoRa Alliance, TS001-1.0.4 LoRaWAN L2 1.0.4 Specification, 2020; LoRaMac-node v4.7",
  parameters: LORAWAN_PARAMETERS,
  build,
  notes,
  signsOfLife,
  carriesTexts: true,
  facts: {
    duplicate,
    malformed,
    ...OVERFLOW_COUNTER,
    repeated: "a device sent a message again",
    joining: "a device began to ask whether it may join the network",
    joined: "a device joined the network",
    "not-joined": "a device had a message, but no network yet, and dropped it",
    "given-up": "a confirmed message was sent as often as allowed, and never acknowledged",
  },
});
