/**
 * LoRa channel access at SF7, where a symbol lasts 1,024 µs. A protocol with `drivesRadio` bypasses the link and network layers.
 * `loraWorld(nodes, SNR of each link in dB, changes)` builds the network; node 0 is the gateway.
 */
import { describe, expect, it } from "vitest";
import type { Host } from "../../../../sim/host.ts";
import type { LoraSpec } from "../../../../sim/radio/lora/spec.ts";
import { World } from "../../../../sim/world.ts";
import { FAST, loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";

interface Sent {
  readonly node: number;
  readonly startUs: number;
  readonly endUs: number;
}

const strongSnrDb = () => 20;

/** Ten nodes in mutual range: the gateway broadcasts after 1 s, and all others reply at once. */
function crowd(changes: Partial<LoraSpec>, { drivesRadio = false } = {}): readonly Sent[] {
  const sent: Sent[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => {
      if (host.isGateway) host.setTimer(0, 1_000_000);
    },
    onTimer: () => host.broadcast(new Uint8Array(30), 0),
    onFrame: (_frame, from) => {
      if (from === 0) host.broadcast(new Uint8Array(30), 0);
    },
  }));
  const spec = loraWorld(10, strongSnrDb, changes);
  new World(spec, drivesRadio ? { ...protocol, drivesRadio } : protocol, [
    { frameOnAir: (node, startUs, airtimeUs) => sent.push({ node, startUs, endUs: startUs + airtimeUs }) },
  ]).run();
  return sent;
}

/** Frames that began while another was on the air. */
const overlapping = (sent: readonly Sent[]) =>
  sent.filter(({ startUs }, i) => sent.slice(0, i).some(({ endUs }) => endUs > startUs)).length;

describe("with channel activity detection (CAD)", () => {
  it("few simultaneous replies overlap, whereas all do with ALOHA", () => {
    const [first, ...others] = crowd({ access: "aloha" });
    expect(new Set(others.map(({ startUs }) => startUs))).toEqual(new Set([first.endUs]));
    const waiting = crowd({ access: "cad" });
    expect(waiting).toHaveLength(10);
    expect(overlapping(waiting)).toBeLessThan(4);
  });

  it("a protocol that drives the radio itself has no back-off on an idle channel", () => {
    const [first, second] = crowd({ access: "cad" }, { drivesRadio: true });
    // One CAD of 2.5 symbols precedes each frame.
    const cadUs = 2560;
    expect(first.startUs).toBe(1_000_000 + cadUs);
    expect(second.startUs - first.endUs).toBe(cadUs);
  });
});

it("firmware without frame detection senses a frame that it is receiving, but not one whose preamble it missed", () => {
  /** The ms at which node 2 senses node 1's frame. With `isLate`, node 2 is transmitting when that frame starts. */
  const busyMs = ({ detectsFrames, isLate }: { detectsFrames: boolean; isLate: boolean }) => {
    const log: number[] = [];
    // Timer 0 makes node 1 send. Timers 1 to 100 make node 2 sense the channel, once per ms.
    const protocol = toyProtocol((host) => ({
      start: () => {
        if (host.name === "node-1") host.setTimer(0, 1_002_000);
        if (host.name === "node-2") host.setTimer(1, 1_000_000);
      },
      onTimer: (timer: number) => {
        if (timer === 0) host.broadcast(new Uint8Array(200), 0);
        if (timer === 1 && isLate) host.broadcast(new Uint8Array(1), 0);
        if (timer !== 0 && host.isChannelBusy!()) log.push(timer);
        if (timer > 0 && timer < 100) host.setTimer(timer + 1, 1000);
      },
    }));
    const firmware = {
      name: "toy",
      sleepOf: () => "light" as const,
      ...(detectsFrames === false && { detectsFrames }),
    };
    const spec = loraWorld(3, strongSnrDb, {
      access: "cad",
      isAccessLeft: true,
      modulation: { ...FAST, preambleSymbols: 16 },
    });
    new World(spec, { ...protocol, drivesRadio: true, firmware }).run();
    return log;
  };
  // The frame begins after 2 ms, or with a detection before it after 4.6; five symbols last 5.1 ms.
  expect(busyMs({ detectsFrames: false, isLate: false })[0]).toBe(9);
  expect(busyMs({ detectsFrames: true, isLate: false })[0]).toBe(9);
  expect(busyMs({ detectsFrames: false, isLate: true })).toEqual([]);
  expect(busyMs({ detectsFrames: true, isLate: true }).length).toBeGreaterThan(50);
});

it("a frame can be withdrawn until it is on the air", () => {
  const log: unknown[] = [];
  const react = (host: Host) => ({
    start: () => {
      if (host.isGateway) return;
      for (const token of [1, 2, 3]) host.broadcast(new Uint8Array(20), token);
      host.setTimer(0, 1000);
    },
    // After 1 ms, frame 1 is on the air and frame 3 is queued; there is no frame 9.
    onTimer: () =>
      log.push({ withdrawn: { onAir: host.withdraw!(1), queued: host.withdraw!(3), unknown: host.withdraw!(9) } }),
    onSendOutcome: (token: number, outcome: string) => log.push(`${token} ${outcome}`),
  });
  new World(loraWorld(2, strongSnrDb), toyProtocol(react)).run();
  expect(log).toEqual(["3 dropped", { withdrawn: { onAir: false, queued: true, unknown: false } }, "1 sent", "2 sent"]);
});

it("a broadcast is 11 bytes shorter without link and network headers", () => {
  const protocol = toyProtocol((host) => ({ start: () => host.isGateway && host.broadcast(new Uint8Array(20), 0) }));
  const lengthsOnAir = (variant: typeof protocol) => {
    const lengths: number[] = [];
    const observer = { frameOnAir: (_node, _startUs, _airtimeUs, bytes) => lengths.push(bytes) };
    new World(loraWorld(2, strongSnrDb), variant, [observer]).run();
    return lengths;
  };
  expect(lengthsOnAir(protocol)).toEqual([31]);
  expect(lengthsOnAir({ ...protocol, drivesRadio: true })).toEqual([20]);
});
