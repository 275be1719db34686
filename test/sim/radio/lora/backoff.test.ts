/**
 * LoRa's contention window against Meshtastic (RadioInterface.cpp), and its ACK timeout against RadioHead (RHReliableDatagram.cpp).
 * `loraWorld(nodes, SNR of each link in dB, changes, duration in µs)` builds a network at SF7. CAD is channel activity detection.
 */
import { describe, it } from "vitest";
import type { Host } from "../../../../sim/host.ts";
import type { LoraSpec } from "../../../../sim/radio/lora/spec.ts";
import { World } from "../../../../sim/world.ts";
import { loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";
import { expectUniform } from "../../../support/uniform.ts";

/** At SF7: 2.5 symbols, and 7.6 ms more for a slot. */
const [CAD_US, SLOT_US] = [2560, 10_160];
const SECOND_US = 1_000_000;

interface Frame {
  readonly startUs: number;
  readonly airtimeUs: number;
}

/** The frames of node 0, which calls `send` again `pauseUs` after each outcome. */
function framesOf(spec: ReturnType<typeof loraWorld>, pauseUs: number, send: (host: Host) => void): Frame[] {
  const frames: Frame[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => host.isGateway && host.setTimer(0, pauseUs),
    onTimer: () => send(host),
    onSendOutcome: () => host.setTimer(0, pauseUs),
  }));
  new World({ ...spec, digestWindowUs: spec.durationUs }, protocol, [
    { frameOnAir: (node, startUs, airtimeUs) => node === 0 && frames.push({ startUs, airtimeUs }) },
  ]).run();
  return frames;
}

describe("with channel activity detection", () => {
  const cad: Partial<LoraSpec> = { access: "cad" };
  /** The back-off before each frame but the first, in slots. */
  const slotsOf = (frames: readonly Frame[], pauseUs: number) =>
    frames.slice(1).map(({ startUs }, i) => {
      const readyUs = frames[i].startUs + frames[i].airtimeUs + pauseUs;
      return (startUs - readyUs - CAD_US) / SLOT_US;
    });

  const senders = {
    unicast: (host: Host) => host.send(1, new Uint8Array(10), 0),
    broadcast: (host: Host) => host.broadcast(new Uint8Array(10), 0),
  };

  it.each([
    { kind: "unicast", neighbours: 20, window: 8 },
    { kind: "broadcast", neighbours: 2, window: 8 },
    { kind: "broadcast", neighbours: 20, window: 32 },
  ])(
    "a $kind among $neighbours neighbours draws from $window slots on an idle channel",
    ({ kind, neighbours, window }) => {
      const spec = loraWorld(1 + neighbours, () => 20, cad, 400 * SECOND_US);
      const pauseUs = SECOND_US;
      const frames = framesOf(spec, pauseUs, senders[kind]);
      expectUniform(slotsOf(frames, pauseUs), 0, window - 1);
    },
  );

  it.each([
    { window: 16, percent: 20, pauseUs: 600_000 },
    { window: 32, percent: 40, pauseUs: 150_000 },
  ])(
    "the window is $window slots at a utilisation in the 20-point band from $percent per cent",
    ({ window, percent, pauseUs }) => {
      const percents: number[] = [];
      const spec = loraWorld(2, () => 20, cad, 400 * SECOND_US);
      const frames = framesOf(spec, pauseUs, (host) => {
        percents.push(100 * host.channelUtilisation!());
        host.send(1, new Uint8Array(200), 0);
      });
      const slots = slotsOf(frames, pauseUs).filter(
        (_, i) => percents[i + 1] >= percent && percents[i + 1] < percent + 20,
      );
      expectUniform(slots, 0, window - 1);
    },
  );
});

it("an unacknowledged frame is repeated after one to two timeouts of three airtimes", () => {
  const oneWaySnrDb = (from: number) => (from === 0 ? 20 : undefined);
  const spec = loraWorld(2, oneWaySnrDb, { retries: 1 }, 200 * SECOND_US);
  const pauseUs = 1;
  const frames = framesOf(spec, pauseUs, (host) => host.send(1, new Uint8Array(10), 0));
  const { airtimeUs } = frames[0];
  // Every second frame is a retransmission.
  const waitsUs = frames.flatMap(({ startUs }, i) =>
    i % 2 === 1 ? [startUs - frames[i - 1].startUs - airtimeUs] : [],
  );
  expectUniform(waitsUs, 3 * airtimeUs, 6 * airtimeUs - 1);
});
