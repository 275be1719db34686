/**
 * LoRa reception and capture at SF7, whose demodulation threshold is −7.5 dB. Node 0 is the gateway.
 * `loraWorld(nodes, SNR of each link in dB, changes)` builds the network; typed arrays in the changes have one entry per node.
 */
import { describe, expect, it } from "vitest";
import { captureRules } from "../../../../sim/radio/lora/capture.ts";
import { World } from "../../../../sim/world.ts";
import type { WorldSpec } from "../../../../sim/world-spec.ts";
import { FAST, loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";

/** Frames of 16 bytes: 5 + 12.25 + 30 symbols. */
const BYTES = 16;
const AIRTIME_US = 48_384;
/** The time by which all nodes have booted. */
const FIRST_US = 1_000_000;

/** Nodes broadcast once, at the given times (node: µs). Returns each frame's outcomes as `receiver←transmitter outcome`. */
function outcomesOf(spec: WorldSpec, { sendAtUs }: { sendAtUs: Record<number, number> }): readonly string[] {
  const outcomes: string[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => {
      const atUs = sendAtUs[Number(host.name.slice("node-".length))];
      if (atUs !== undefined) host.setTimer(0, FIRST_US + atUs);
    },
    onTimer: () => host.broadcast(new Uint8Array(BYTES), 0),
  }));
  // Without link and network headers.
  const driven = { ...protocol, drivesRadio: true as const };
  new World(spec, driven, [
    { frameOutcome: (receiver, transmitter, _, outcome) => outcomes.push(`${receiver}←${transmitter} ${outcome}`) },
  ]).run();
  return outcomes;
}

const strongSnrDb = () => 20;
/** Node 0 receives the others at the given SNRs (node: dB). There are no other links. */
const star = (snrDb: Record<number, number>) => (from: number, to: number) => (to === 0 ? snrDb[from] : undefined);

describe("a frame", () => {
  it("reaches all listeners, and is received at the demodulation threshold but not 3 dB below it", () => {
    expect(outcomesOf(loraWorld(3, strongSnrDb), { sendAtUs: { 1: 0 } })).toEqual(["0←1 received", "2←1 received"]);
    const faint = (from: number, to: number) => (from === 1 && to === 0 ? -7.5 : -10.6);
    expect(outcomesOf(loraWorld(3, faint), { sendAtUs: { 1: 0 } })).toEqual(["0←1 received"]);
  });

  it("is lost at a receiver that is transmitting or locked on to another frame", () => {
    const half = AIRTIME_US / 2;
    expect(outcomesOf(loraWorld(2, strongSnrDb), { sendAtUs: { 0: half, 1: 0 } })).toEqual([
      "1←0 half-duplex",
      "0←1 half-duplex",
    ]);
    // Node 0's transmission ends long before node 1's frame does.
    const unlike = { spreadingFactors: Uint8Array.of(7, 9), demodulators: Uint8Array.of(8, 1) };
    expect(outcomesOf(loraWorld(2, star({ 1: 20 }), unlike), { sendAtUs: { 0: half, 1: 0 } })).toEqual([
      "0←1 half-duplex",
    ]);
    const weaker = star({ 1: 20, 2: 0 });
    expect(outcomesOf(loraWorld(3, weaker), { sendAtUs: { 1: 0, 2: half } })).toEqual([
      "0←2 receiver-busy",
      "0←1 received",
    ]);
  });

  it("survives interference that is 6 dB weaker on average over its airtime", () => {
    const pair = ({ interfererDb, delayUs }: { interfererDb: number; delayUs: number }) =>
      outcomesOf(loraWorld(3, star({ 1: 20, 2: interfererDb })), { sendAtUs: { 1: 0, 2: delayUs } }).at(-1);
    // The wanted frame has 20 dB, so the limit is 14 dB.
    expect(pair({ interfererDb: 13.9, delayUs: 100 })).toBe("0←1 received");
    expect(pair({ interfererDb: 14.1, delayUs: 100 })).toBe("0←1 collision");
    // An overlap of half the frame counts 3 dB less.
    expect(pair({ interfererDb: 16.9, delayUs: AIRTIME_US / 2 })).toBe("0←1 received");
    expect(pair({ interfererDb: 17.1, delayUs: AIRTIME_US / 2 })).toBe("0←1 collision");
  });

  it("survives overlaps in the part of the preamble that is not needed, by LoRaSim's rule", () => {
    const spec = loraWorld(3, star({ 1: 20, 2: 20 }), {
      modulation: { ...FAST, preambleSymbols: 8 },
      capture: captureRules.lorasim,
      demodulators: Uint8Array.of(8, 1, 1),
    });
    // A receiver needs 5 of the 8 preamble symbols, of 1,024 µs each.
    const spareUs = 3 * 1024;
    const withOverlap = (overlapUs: number) =>
      outcomesOf(spec, { sendAtUs: { 1: 0, 2: AIRTIME_US + spareUs - overlapUs } });
    expect(withOverlap(spareUs)).toEqual(["0←1 received", "0←2 received"]);
    expect(withOverlap(spareUs + 1)).toEqual(["0←1 collision", "0←2 collision"]);
  });
});

describe("a gateway with several demodulators", () => {
  it("receives simultaneous frames, subject to the capture matrix of their spreading factors", () => {
    const spec = (secondDb: number) =>
      loraWorld(3, star({ 1: 10, 2: secondDb }), {
        demodulators: Uint8Array.of(8, 1, 1),
        spreadingFactors: Uint8Array.of(7, 7, 8),
        isDevice: Uint8Array.of(0, 1, 1),
      });
    expect(outcomesOf(spec(10), { sendAtUs: { 1: 0, 2: 0 } })).toEqual(["0←1 received", "0←2 received"]);
    // SF7 tolerates SF8 up to 16 dB above it; the longer SF8 frame survives.
    expect(outcomesOf(spec(27), { sendAtUs: { 1: 0, 2: 0 } })).toEqual(["0←1 collision", "0←2 received"]);
  });

  it("is the only receiver of an uplink, because devices do not receive each other", () => {
    const spec = loraWorld(3, strongSnrDb, { isDevice: Uint8Array.of(0, 1, 1), demodulators: Uint8Array.of(8, 1, 1) });
    expect(outcomesOf(spec, { sendAtUs: { 1: 0 } })).toEqual(["0←1 received"]);
  });
});

it("the host reports a neighbour's SNR, frame airtime and channel utilisation", () => {
  const readings: unknown[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => host.setTimer(0, host.name === "node-1" ? FIRST_US : 30_000_000),
    onTimer: () => {
      if (host.name === "node-1") host.broadcast(new Uint8Array(BYTES), 0);
      else if (host.name === "node-2") {
        readings.push({
          senderSnrDb: host.signalToNoiseDb!(1),
          gatewaySnrDb: host.signalToNoiseDb!(0),
          airtimeUs: host.airtimeUs!(BYTES),
          utilisation: host.channelUtilisation!(),
        });
      }
    },
  }));
  const snrDb = (from: number, to: number) => (from === 1 || to === 1 ? 5.25 : undefined);
  new World(loraWorld(3, snrDb), { ...protocol, drivesRadio: true }).run();
  // Node 0 is out of range; the utilisation is one frame in a minute.
  expect(readings).toEqual([
    { senderSnrDb: 5.25, gatewaySnrDb: undefined, airtimeUs: AIRTIME_US, utilisation: AIRTIME_US / 60e6 },
  ]);
});
