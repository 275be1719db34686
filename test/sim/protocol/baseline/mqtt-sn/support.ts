/** Settings and packets for the tests of MQTT-SN. */
import type { PublishPacket } from "../../../../../sim/protocol/baseline/mqtt-sn/packet.ts";

export const S = 1_000_000;

/** The protocol's settings, as a scenario resolves them. */
export const DEFAULTS = {
  qos: 0,
  delta: undefined,
  sleep: "off",
  keepAlive: 60 * S,
  topic: "sensors/{node}",
  payload: "compact",
  unit: "Hz",
  decimals: 5,
  batch: "off",
  queueMessages: 100,
  retryAfter: 10 * S,
  retries: 3,
  reconnectMin: S,
  reconnectMax: 120 * S,
};

export const PAYLOAD = Uint8Array.of(1);
export const OTHER_PAYLOAD = Uint8Array.of(2);

export const CONNACK = { cmd: "connack", returnCode: 0 } as const;
export const PINGRESP = { cmd: "pingresp" } as const;
/** A DISCONNECT without a sleep duration. */
export const DISCONNECT = { cmd: "disconnect", durationS: undefined } as const;

/** A PUBLISH; by default, the first transmission of {@link PAYLOAD} with QoS 0 on the registered topic 1. */
export function publishPacket(fields: Partial<PublishPacket> = {}): PublishPacket {
  const header = { cmd: "publish", topicKind: "registered", topicId: 1, messageId: 0, qos: 0, dup: false } as const;
  return { ...header, payload: PAYLOAD, ...fields };
}
