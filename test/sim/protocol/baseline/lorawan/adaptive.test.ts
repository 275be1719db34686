/** A device and its network server, which lets it in and chooses how it sends, on the air. */
import { describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import { lorawan } from "../../../../../sim/protocol/baseline/lorawan/lorawan.ts";
import type { LoraSpec } from "../../../../../sim/radio/lora/spec.ts";
import { World } from "../../../../../sim/world.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { loraWorld } from "../../../../support/lora-worlds.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";

const US_PER_S = 1e6;

const LORAWAN: Partial<LoraSpec> = {
  modulation: { spreadingFactor: 7, bandwidthHz: 125_000, codingRate: 5, preambleSymbols: 8 },
  isDevice: Uint8Array.of(0, 1),
  demodulators: Uint8Array.of(8, 1),
  downlink: {
    deviceClass: "A",
    firstBandwidthHz: 125_000,
    second: { spreadingFactor: 12, bandwidthHz: 125_000, band: 0 },
  },
  rateRange: { slowest: 12, fastest: 7, longestFrameBytes: [], weakestPower: 7, joinShares: [1, 2, 3, 4, 4, 6] },
};

/** What one device puts on the air, ms, and its gateway. */
function run(aboveNoiseDb: number, samples: number, settings: object = {}, changes: Partial<LoraSpec> = {}) {
  const plain = worldOf({ ...PLAIN, nodes: 2, periodUs: 60 * US_PER_S, samples, bootSpreadUs: 0 });
  const { medium, nodes } = loraWorld(2, () => aboveNoiseDb, { ...LORAWAN, ...changes });
  const protocol = lorawan.build(defaultsOf(lorawan.parameters, settings), {
    encoder: undefined,
    epochMs: 0,
    audience: "sink",
  });
  const sentMs: [number[], number[]] = [[], []];
  const facts: string[] = [];
  const world = new World(
    {
      ...plain,
      medium,
      nodes: plain.nodes.map((node, i) => ({ ...node, ...(i === 0 ? { ...nodes[0] } : { board: nodes[1].board }) })),
    },
    protocol,
    [
      {
        frameOnAir: (node, _startUs, airtimeUs) => sentMs[node as 0 | 1].push(Math.round(airtimeUs / 1000)),
        noted: (_node, fact) => facts.push(fact),
      },
    ],
  );
  world.run();
  const sentUs = sentMs[1].reduce((sum, ms) => sum + ms, 0) * 1000;
  const sendingA = (world.stateChargeC(1, POWER_STATE.transmit, world.kernel.nowUs) / sentUs) * US_PER_S;
  return { device: sentMs[1], gateway: sentMs[0], facts, sendingA, settlingUs: world.linkLayer.settlingUs!(1) };
}

describe("a device whose network server chooses its data rate", () => {
  it("begins with the slowest, and sends faster from the second message on", () => {
    const { device, gateway } = run(5, 5);
    // 17 bytes at spreading factor 12; then 19 with the answer, and 17, at 9.
    expect(device).toEqual([1319, 185, 165, 165, 165]);
    // The request has 17 bytes as well, and is sent as the message was.
    expect(gateway).toEqual([1319]);
  });

  it("sends more weakly where it is heard well, and draws less for it", () => {
    const [near, far] = [run(60, 20), run(5, 20)];
    expect(near.device.at(-1)).toBe(51);
    expect(near.sendingA).toBeLessThan(0.8 * far.sendingA);
  });

  it("settles in two steps, and what it sent longer before counts once", () => {
    const { device, settlingUs } = run(5, 60);
    const lastMs = device.at(-1)!;
    expect([device[10], lastMs]).toEqual([165, 93]);
    const longerMs = device.reduce((sum, ms) => sum + ms - lastMs, 0);
    expect(Math.abs(settlingUs / 1000 - longerMs)).toBeLessThan(20);
  });

  it("is answered in the second window as its server does it", () => {
    const second = { ...LORAWAN.downlink!.second, band: 1, joinedFactors: { "the-things-stack": 9 } };
    const closed = { dutyRule: "silence", shares: [0.01, 1], downlink: { ...LORAWAN.downlink!, second } } as const;
    const answers = (networkServer: string) => run(5, 4, { confirmed: true, networkServer }, closed).gateway;
    // The first answer takes the first window, which is then closed to the next.
    expect(answers("the-things-stack").slice(0, 2)).toEqual([1319, 144]);
    expect(answers("chirpstack").slice(0, 2)).toEqual([1319, 1155]);
  });

  it("goes on as it is where the server has nothing to ask for", () => {
    const { device, gateway, settlingUs } = run(-5, 5);
    expect(device).toEqual([1319, 1319, 1319, 1319, 1319]);
    expect(gateway).toEqual([]);
    expect(settlingUs).toBe(0);
  });

  it("asks for an answer after 64 messages without one", () => {
    const { gateway } = run(-5, 70);
    expect(gateway).toHaveLength(1);
  });

  it("hears its server also where it always listens", () => {
    const { device } = run(5, 3, {}, { downlink: { ...LORAWAN.downlink!, deviceClass: "C" } });
    expect(device).toEqual([1319, 185, 165]);
  });

  it("is served by ChirpStack with less to spare", () => {
    expect(run(2, 4, { networkServer: "chirpstack" }).device.at(-1)).toBeLessThan(run(2, 4).device.at(-1)!);
  });
});

describe("a device that joins", () => {
  it("asks at the slowest data rate, and sends once it is accepted", () => {
    const { device, gateway } = run(5, 4, { joins: true });
    // The first reading comes while it joins, and is lost.
    expect(device).toEqual([1483, 1319, 185, 165]);
    expect(gateway).toEqual([1810, 1319]);
  });

  it("says what it read last, if only changes are sent", () => {
    expect(run(5, 4, { joins: true, delta: 1e6 }).device).toEqual([1483, 1319]);
  });

  it("loses what it would have sent, which are few messages if only changes are", () => {
    const lost = (settings: object) =>
      run(-30, 30, { joins: true, ...settings }).facts.filter((fact) => fact === "not-joined").length;
    expect([lost({}), lost({ delta: 1e6 })]).toEqual([30, 1]);
  });

  it("asks at several data rates, and ever less often, as LoRa Basics Modem", () => {
    const { device } = run(-30, 60, { joins: true, deviceStack: "lora-basics-modem" });
    expect(new Set(device).size).toBeGreaterThan(3);
    const airtimeMs = device.reduce((sum, ms) => sum + ms, 0);
    expect(airtimeMs).toBeGreaterThan(20_000);
    expect(airtimeMs).toBeLessThan(36_000);
  });

  it("asks again where no gateway hears it, and not for long", () => {
    const { device, gateway } = run(-30, 30, { joins: true, deviceStack: "loramac-node" });
    expect(device).toEqual(new Array(24).fill(1483));
    expect(gateway).toEqual([]);
  });
});
