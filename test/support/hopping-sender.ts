/** A protocol on a bare IEEE 802.15.4 radio: all nodes hop through the sixteen channels in step, and node-1 broadcasts once on each. */
import type { Host, Protocol } from "../../sim/host.ts";
import { AT_ONCE, channelKhz, NEVER, type PhyFrame } from "../../sim/phy.ts";
import { DEFAULT_HANDLERS } from "../../sim/protocol/custom/define-protocol.ts";
import { buildWorld } from "../../src/run/setup/world.ts";
import { scenarioOf } from "./scenarios.ts";

export const CHANNELS = Array.from({ length: 16 }, (_, i) => 11 + i);
const SLOT_US = 10_000;
const TEXT = `
title: Hopping
duration: 1 s
nodes: { count: 1, bootSpread: 0 s, clockDrift: 0 ppm, placement: { kind: line, spacing: 10 m } }
channel: { environment: office, fading: none, slowFading: { deviation: 0 dB } }
sensor: { kind: vibration, every: 5 s }
protocols: { p: send-all }
`;

/** A broadcast data frame, whose sequence number is the channel. */
export const frameOn = (channel: number) => Uint8Array.of(0x41, 0x88, channel, 0xcd, 0xab, 0xff, 0xff, 1, 0, 0, 7, 7);

/** `heardDbm` gets the signal strength at the gateway, by channel. */
export function hoppingSender(set: readonly string[] = [], links = "") {
  const heardDbm = new Map<number, number>();
  const create = (host: Host) => ({
    ...DEFAULT_HANDLERS,
    start() {
      for (const channel of CHANNELS) host.setTimer(channel, channel * SLOT_US);
    },
    onTimer(channel: number) {
      const phy = host.phy!;
      phy.configure({ frequencyKhz: channelKhz(channel) });
      if (host.name === "node-1") phy.transmit(frameOn(channel), phy.micros() + SLOT_US / 2);
      if (host.name === "gateway") phy.listen(AT_ONCE, NEVER);
    },
    onRxEnd: (frame: PhyFrame | undefined) => frame && heardDbm.set(frame.bytes[2], frame.rssiDbm),
  });
  const protocol: Protocol = { usesPhy: true, sampleWork: { operations: 0, bytes: 0 }, create, restore: create };
  return { spec: buildWorld(scenarioOf(TEXT, set), () => links).world, protocol, heardDbm };
}
