/** LoRa reception and capture at SF7, whose demodulation threshold is −7.5 dB. Link levels are SNRs in dB, and node 0 is the gateway. */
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

/** Nodes send at the given times (node: µs). Returns each frame's outcomes as `receiver←transmitter outcome`. */
function outcomesOf(spec: WorldSpec, timesUs: { readonly [node: number]: number }, to?: number): readonly string[] {
  const outcomes: string[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => {
      const atUs = timesUs[Number(host.name.slice(5))];
      if (atUs !== undefined) host.setTimer(0, FIRST_US + atUs);
    },
    onTimer: () =>
      to === undefined ? host.broadcast(new Uint8Array(BYTES), 0) : host.send(to, new Uint8Array(BYTES), 0),
  }));
  // Without link and network headers.
  const driven = { ...protocol, drivesRadio: true as const };
  new World(spec, driven, [
    { frameOutcome: (receiver, transmitter, _, outcome) => outcomes.push(`${receiver}←${transmitter} ${outcome}`) },
  ]).run();
  return outcomes;
}

const loud = () => 20;
/** Node 0 receives the others, which are hidden from each other. `levels` is indexed by transmitter. */
const star = (levels: readonly number[]) => (from: number, to: number) => (to === 0 ? levels[from] : undefined);

describe("a frame", () => {
  it("reaches all listeners, and is received at the demodulation threshold but not 3 dB below it", () => {
    expect(outcomesOf(loraWorld(3, loud), { 1: 0 })).toEqual(["0←1 received", "2←1 received"]);
    const faint = (from: number, to: number) => (from === 1 && to === 0 ? -7.5 : -10.6);
    expect(outcomesOf(loraWorld(3, faint), { 1: 0 })).toEqual(["0←1 received"]);
  });

  it("is lost at a receiver that is transmitting or locked on to another frame", () => {
    const half = AIRTIME_US / 2;
    expect(outcomesOf(loraWorld(2, loud), { 0: half, 1: 0 })).toEqual(["1←0 half-duplex", "0←1 half-duplex"]);
    // Node 0's transmission ends long before node 1's frame does.
    const unlike = { spreadingFactors: Uint8Array.of(7, 9), demodulators: Uint8Array.of(8, 1) };
    expect(outcomesOf(loraWorld(2, star([0, 20]), unlike), { 0: half, 1: 0 })).toEqual(["0←1 half-duplex"]);
    const weaker = star([0, 20, 0]);
    expect(outcomesOf(loraWorld(3, weaker), { 1: 0, 2: half })).toEqual(["0←2 receiver-busy", "0←1 received"]);
  });

  it("survives interference that is 6 dB weaker on average over its airtime", () => {
    const pair = (secondDb: number, secondUs: number) =>
      outcomesOf(loraWorld(3, star([0, 20, secondDb])), { 1: 0, 2: secondUs }).at(-1);
    // The wanted frame has 20 dB, so the limit is 14 dB.
    expect(pair(13.9, 100)).toBe("0←1 received");
    expect(pair(14.1, 100)).toBe("0←1 collision");
    // An overlap of half the frame counts 3 dB less.
    expect([pair(16.9, AIRTIME_US / 2), pair(17.1, AIRTIME_US / 2)]).toEqual(["0←1 received", "0←1 collision"]);
  });

  it("survives overlaps in the part of the preamble that is not needed, by LoRaSim's rule", () => {
    const long = { ...FAST, preambleSymbols: 8 };
    const spec = (aheadUs: number) =>
      outcomesOf(
        loraWorld(3, star([0, 20, 20]), {
          modulation: long,
          capture: captureRules.lorasim,
          demodulators: Uint8Array.of(8, 1, 1),
        }),
        { 1: 0, 2: AIRTIME_US + 3 * 1024 - aheadUs }, // the preamble is three symbols longer
      );
    expect(spec(3 * 1024)).toEqual(["0←1 received", "0←2 received"]);
    expect(spec(3 * 1024 + 1)).toEqual(["0←1 collision", "0←2 collision"]);
  });
});

describe("a gateway with several demodulators", () => {
  it("receives simultaneous frames, subject to the capture matrix of their spreading factors", () => {
    const spec = (secondDb: number) =>
      loraWorld(3, star([0, 10, secondDb]), {
        demodulators: Uint8Array.of(8, 1, 1),
        spreadingFactors: Uint8Array.of(7, 7, 8),
        isDevice: Uint8Array.of(0, 1, 1),
      });
    expect(outcomesOf(spec(10), { 1: 0, 2: 0 })).toEqual(["0←1 received", "0←2 received"]);
    // SF7 tolerates SF8 up to 16 dB above it; the longer SF8 frame survives.
    expect(outcomesOf(spec(27), { 1: 0, 2: 0 })).toEqual(["0←1 collision", "0←2 received"]);
  });

  it("is the only receiver of an uplink, because devices do not receive each other", () => {
    const spec = loraWorld(3, loud, { isDevice: Uint8Array.of(0, 1, 1), demodulators: Uint8Array.of(8, 1, 1) });
    expect(outcomesOf(spec, { 1: 0 })).toEqual(["0←1 received"]);
  });
});

it("the host reports a neighbour's SNR, frame airtime and channel utilisation", () => {
  const readings: unknown[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => host.setTimer(0, host.name === "node-1" ? FIRST_US : 30_000_000),
    onTimer: () => {
      if (host.name === "node-1") host.broadcast(new Uint8Array(BYTES), 0);
      else if (host.name === "node-2") {
        readings.push(
          host.signalToNoiseDb!(1),
          host.signalToNoiseDb!(0),
          host.airtimeUs!(BYTES),
          host.channelUtilisation!(),
        );
      }
    },
  }));
  const powers = (from: number, to: number) => (from === 1 || to === 1 ? 5.25 : undefined);
  new World(loraWorld(3, powers), { ...protocol, drivesRadio: true }).run();
  // Node 0 is out of range; the utilisation is one frame in a minute.
  expect(readings).toEqual([5.25, undefined, AIRTIME_US, AIRTIME_US / 60e6]);
});
