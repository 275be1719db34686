/**
 * LoRaWAN class A: the receive windows RX1 and RX2 open 5 s and 6 s after an uplink. Node 0 is the gateway and node 1 the device.
 * `loraWorld(nodes, SNR of each link in dB, changes)` builds the network. RX1 uses SF7 here, and RX2 SF12.
 */
import { describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../sim/energy/ledger.ts";
import { receiveWindow } from "../../../../sim/radio/lora/class-a-timing.ts";
import { regions } from "../../../../sim/radio/lora/regions.ts";
import type { LoraSpec } from "../../../../sim/radio/lora/spec.ts";
import { World } from "../../../../sim/world.ts";
import { FAST, loraWorld } from "../../../support/lora-worlds.ts";
import { toyProtocol } from "../../../support/toy-protocols.ts";

const SF7_SYMBOL_US = 1024;
const SF12_SYMBOL_US = 32_768;
const LORAWAN: Partial<LoraSpec> = {
  modulation: { ...FAST, preambleSymbols: 8 },
  isDevice: Uint8Array.of(0, 1),
  demodulators: Uint8Array.of(8, 1),
  downlink: {
    deviceClass: "A",
    first: regions.eu868.firstWindow,
    second: { ...regions.eu868.secondWindow, joinedFactors: {}, band: 0 },
  },
};

interface Scene {
  readonly changes?: Partial<LoraSpec>;
  /** When the device sends, s. */
  readonly uplinksS: readonly number[];
  /** The gateway's delay between an uplink and its reply, s. */
  readonly answerAfterS?: number;
  /** Whether the gateway queues a downlink before any uplink. */
  readonly queuesAtStart?: boolean;
  readonly answerBytes?: number;
}

/** The device's downlink arrival times, in s after the end of its last uplink, and its total listening time. */
function answers({ changes = {}, uplinksS, answerAfterS, queuesAtStart = false, answerBytes = 10 }: Scene) {
  const arrivalsS: number[] = [];
  const outcomes: string[] = [];
  let sentS = 0;
  const protocol = toyProtocol((host) => ({
    start: () => {
      if (host.isGateway && queuesAtStart) host.send(1, new Uint8Array(answerBytes), 0);
      for (const [i, atS] of host.isGateway ? [] : uplinksS.entries()) host.setTimer(i, atS * 1e6);
    },
    onTimer: () => {
      if (host.isGateway) host.send(1, new Uint8Array(answerBytes), 0);
      else host.broadcast(new Uint8Array(20), 0);
    },
    onFrame: () => {
      const nowS = world.kernel.nowUs / 1e6;
      if (!host.isGateway) arrivalsS.push(nowS - sentS);
      else if (answerAfterS !== undefined) host.setTimer(0, answerAfterS * 1e6);
    },
    onSendOutcome: () => {
      if (!host.isGateway) sentS = world.kernel.nowUs / 1e6;
    },
  }));
  const world = new World(
    loraWorld(2, () => 10, { ...LORAWAN, ...changes }),
    protocol,
    [{ frameOutcome: (_receiver, _transmitter, _, outcome) => outcomes.push(outcome) }],
  );
  world.run();
  return {
    outcomes,
    arrivalsS: arrivalsS.map((s) => Number(s.toFixed(3))),
    listenedUs: world.ledger.residency(1, POWER_STATE.listen, 60_000_000),
  };
}

describe("a class A device", () => {
  it("sleeps except for two receive windows after each uplink", () => {
    const windowsUs = receiveWindow(SF7_SYMBOL_US).lengthUs + receiveWindow(SF12_SYMBOL_US).lengthUs;
    expect(answers({ uplinksS: [] }).listenedUs).toBe(0);
    expect(answers({ uplinksS: [1, 10] }).listenedUs).toBe(2 * windowsUs);
  });

  it("receives a reply in RX1, or in RX2 if the gateway is late", () => {
    // 10 bytes and the headers of link and network: 51.5 ms at SF7, 1,319 ms at SF12.
    expect(answers({ uplinksS: [1], answerAfterS: 0 }).arrivalsS).toEqual([5.051]);
    expect(answers({ uplinksS: [1], answerAfterS: 5.5 }).arrivalsS).toEqual([7.319]);
  });

  it("receives a downlink that missed both windows after its next uplink", () => {
    expect(answers({ uplinksS: [1], answerAfterS: 7 }).arrivalsS).toEqual([]);
    expect(answers({ uplinksS: [1, 10], answerAfterS: 7 }).arrivalsS).toEqual([5.051]);
    expect(answers({ uplinksS: [5], queuesAtStart: true }).arrivalsS).toEqual([5.051]);
  });

  it("receives a reply in RX2 if the gateway's duty-cycle limit blocks RX1", () => {
    const changes: Partial<LoraSpec> = {
      // The band of RX1 closes for 99 airtimes after each frame; the band of RX2 has no limit.
      dutyRule: "silence",
      shares: [0.01, 1],
      downlink: { ...LORAWAN.downlink!, second: { ...LORAWAN.downlink!.second, band: 1 } },
    };
    // 98 ms at SF7, after which the band is closed for over 9 s, and 2,302 ms at SF12.
    const { arrivalsS } = answers({ uplinksS: [1, 10], answerAfterS: 0, answerBytes: 40, changes });
    expect(arrivalsS).toEqual([5.098, 8.302]);
  });

  it("receives a reply that is too long for RX2 in the next RX1", () => {
    expect(answers({ uplinksS: [1], answerAfterS: 5.5, answerBytes: 80 }).arrivalsS).toEqual([]);
    expect(answers({ uplinksS: [1, 10], answerAfterS: 5.5, answerBytes: 80 }).arrivalsS).toEqual([5.154]);
  });

  it("receives a reply that is too long for its data rate in RX2, or else not at all", () => {
    // ADR starts at SF12, where both windows carry 51 B.
    const rateRange = { slowest: 12, fastest: 7, longestFrameBytes: [], weakestDbm: 0 };
    const scene = { uplinksS: [1], answerAfterS: 0, answerBytes: 80 };
    expect(answers({ ...scene, changes: { rateRange } }).outcomes).toContain("downlink-too-long");
    const downlink = { ...LORAWAN.downlink!, second: { ...regions.eu868.secondWindow, band: 0 } };
    const atSf9 = answers({ ...scene, changes: { rateRange, downlink } });
    expect(atSf9.outcomes).toEqual(["received", "received"]);
    expect(atSf9.arrivalsS).toEqual([expect.closeTo(6.5, 0)]);
  });
});

it("of two gateways with a reply, the one with the stronger uplink transmits", () => {
  const outcomes: string[] = [];
  const protocol = toyProtocol((host) => ({
    start: () => {
      if (!host.isGateway && host.name === "node-1") host.setTimer(0, 1_000_000);
    },
    onTimer: () => host.broadcast(new Uint8Array(20), 0),
    onFrame: (_frame, from) => {
      if (host.name !== "node-1") host.send(from, new Uint8Array(10), 0);
    },
  }));
  // Nodes 0 and 2 act as gateways.
  const changes = { ...LORAWAN, isDevice: Uint8Array.of(0, 1, 0), demodulators: Uint8Array.of(8, 1, 8) };
  const snrDb = (from: number, to: number) => (from === 2 || to === 2 ? 12 : 10);
  new World(loraWorld(3, snrDb, changes), protocol, [
    { frameOutcome: (receiver, transmitter, _, outcome) => outcomes.push(`${receiver}←${transmitter} ${outcome}`) },
  ]).run();
  expect(outcomes).toEqual(["0←1 received", "2←1 received", "1←2 received"]);
});

it("a gateway drops broadcasts to class A devices, and still receives their uplinks", () => {
  /** Both nodes broadcast at the start. */
  const run = (deviceClass: "A" | "C") => {
    const transmitters: number[] = [];
    const receivers: string[] = [];
    const outcomes: string[] = [];
    const protocol = toyProtocol((host) => ({
      start: () => host.broadcast(new Uint8Array(20), 7),
      onFrame: () => receivers.push(host.name),
      onSendOutcome: (token, outcome) => outcomes.push(`${host.name} token ${token} ${outcome}`),
    }));
    const spec = loraWorld(2, () => 10, { ...LORAWAN, downlink: { ...LORAWAN.downlink!, deviceClass } });
    new World(spec, protocol, [{ frameOnAir: (node) => transmitters.push(node) }]).run();
    return { transmitters: transmitters.toSorted(), receivers, outcomes: outcomes.toSorted() };
  };
  expect(run("A")).toEqual({
    transmitters: [1],
    receivers: ["node-0"],
    outcomes: ["node-0 token 7 dropped", "node-1 token 7 sent"],
  });
  // With class C the broadcast is sent. Here both nodes transmit at once, so neither receives.
  expect(run("C").transmitters).toEqual([0, 1]);
});

it("a receive window has LoRaMac-node's offset and length", () => {
  // Four symbols and 20 ms in whole symbols, six symbols at least: SF7 and SF12 at 125 kHz.
  expect(receiveWindow(SF7_SYMBOL_US)).toEqual({ opensAfterUs: -8192, lengthUs: 24_576 });
  expect(receiveWindow(SF12_SYMBOL_US)).toEqual({ opensAfterUs: 32_768, lengthUs: 196_608 });
});
