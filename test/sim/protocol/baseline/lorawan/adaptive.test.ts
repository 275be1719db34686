/** Over-the-air activation and adaptive data rate (ADR) between a device and its network server. */
import { describe, expect, it } from "vitest";
import { POWER_STATE } from "../../../../../sim/energy/ledger.ts";
import { lorawan } from "../../../../../sim/protocol/baseline/lorawan/lorawan.ts";
import { regions } from "../../../../../sim/radio/lora/regions.ts";
import type { LoraSpec } from "../../../../../sim/radio/lora/spec.ts";
import { World } from "../../../../../sim/world.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { loraWorld } from "../../../../support/lora-worlds.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";

const US_PER_S = 1e6;

/** All further options are settings of the protocol. */
type RunOptions = { snrDb: number; samples: number; radio?: Partial<LoraSpec>; [setting: string]: unknown };

/** Node 0 is the gateway, and node 1 the device. */
const LORAWAN: Partial<LoraSpec> = {
  modulation: { spreadingFactor: 7, bandwidthHz: 125_000, codingRate: 5, preambleSymbols: 8 },
  isDevice: Uint8Array.of(0, 1),
  demodulators: Uint8Array.of(8, 1),
  downlink: {
    deviceClass: "A",
    first: regions.eu868.firstWindow,
    second: { ...regions.eu868.secondWindow, joinedFactors: {}, band: 0 },
  },
  rateRange: { slowest: 12, fastest: 7, longestFrameBytes: [], weakestDbm: 0, joinShares: [1, 2, 3, 4, 4, 6] },
};

/**
 * Runs one device, which takes a reading per minute, and its gateway. Returns the airtime of each frame that either sends, ms.
 * A 17-byte uplink takes 1319 ms at SF12, 165 at SF9, 93 at SF8 and 51 at SF7. `settlingUs` is the extra airtime until ADR converges.
 */
function run({ snrDb, samples, radio = {}, ...settings }: RunOptions) {
  const plain = worldOf({ ...PLAIN, nodes: 2, periodUs: 60 * US_PER_S, samples, bootSpreadUs: 0 });
  const { medium, nodes } = loraWorld(2, () => snrDb, { ...LORAWAN, ...radio });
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

describe("a device with ADR", () => {
  it("starts at the slowest data rate, and uses a faster one from the second uplink", () => {
    const { device, gateway } = run({ snrDb: 5, samples: 5 });
    // 17 bytes at SF12; then 19 with the LinkADRAns, and 17, at SF9.
    expect(device).toEqual([1319, 185, 165, 165, 165]);
    // The LinkADRReq also has 17 bytes, but no CRC, and uses the uplink's data rate.
    expect(gateway).toEqual([1155]);
  });

  it("lowers its transmit power and current at high SNR", () => {
    const [near, far] = [run({ snrDb: 60, samples: 20 }), run({ snrDb: 5, samples: 20 })];
    expect(near.device.at(-1)).toBe(51);
    expect(near.sendingA).toBeLessThan(0.8 * far.sendingA);
  });

  it("converges in two steps, and counts the extra airtime until then as a one-off cost", () => {
    const { device, settlingUs } = run({ snrDb: 5, samples: 60 });
    const lastMs = device.at(-1)!;
    expect(device[10]).toBe(165);
    expect(lastMs).toBe(93);
    const longerMs = device.reduce((sum, ms) => sum + ms - lastMs, 0);
    expect(Math.abs(settlingUs / 1000 - longerMs)).toBeLessThan(20);
  });

  it("receives RX2 downlinks at its network server's data rate", () => {
    const second = { ...LORAWAN.downlink!.second, band: 1, joinedFactors: { "the-things-stack": 9 } };
    const dutyLimited = { dutyRule: "silence", shares: [0.01, 1], downlink: { ...LORAWAN.downlink!, second } } as const;
    const answers = (networkServer: string) =>
      run({ snrDb: 5, samples: 6, joins: true, deviceStack: "loramac-node", networkServer, radio: dutyLimited })
        .gateway;
    // The Join-Accept uses RX1, whose duty cycle limit then blocks the next.
    // The LinkADRReq uses RX2: 165 ms at SF9, or 1155 ms at SF12.
    expect(answers("the-things-stack").slice(0, 2)).toEqual([1810, 165]);
    expect(answers("chirpstack").slice(0, 2)).toEqual([1810, 1155]);
  });

  it("keeps its data rate if the server requests no change", () => {
    const { device, gateway, settlingUs } = run({ snrDb: -5, samples: 5 });
    expect(device).toEqual([1319, 1319, 1319, 1319, 1319]);
    expect(gateway).toEqual([]);
    expect(settlingUs).toBe(0);
  });

  it("gets one downlink in 70 uplinks, as ADRACKReq is set after 64 without one", () => {
    const { gateway } = run({ snrDb: -5, samples: 70 });
    expect(gateway).toHaveLength(1);
  });

  it("also receives ADR commands in class C", () => {
    const { device } = run({ snrDb: 5, samples: 3, radio: { downlink: { ...LORAWAN.downlink!, deviceClass: "C" } } });
    expect(device).toEqual([1319, 185, 165]);
  });

  it("gets a faster data rate from ChirpStack, whose margin is smaller", () => {
    const chirpStack = run({ snrDb: 2, samples: 4, networkServer: "chirpstack" });
    const byDefault = run({ snrDb: 2, samples: 4 });
    expect(chirpStack.device.at(-1)).toBeLessThan(byDefault.device.at(-1)!);
  });
});

describe("a device that joins", () => {
  it("sends its Join-Request at the slowest data rate, and uplinks after the Join-Accept", () => {
    const { device, gateway } = run({ snrDb: 5, samples: 4, joins: true });
    // The first reading is taken during the join, and is lost.
    // At SF12, a Join-Request takes 1483 ms and a Join-Accept 1810 ms.
    expect(device).toEqual([1483, 1319, 185, 165]);
    expect(gateway).toEqual([1810, 1155]);
  });

  it("sends its latest reading after joining, with a deadband", () => {
    expect(run({ snrDb: 5, samples: 4, joins: true, delta: 1e6 }).device).toEqual([1483, 1319]);
  });

  it("counts only the uplinks that it would have sent as lost while not joined", () => {
    const lost = (settings: object) =>
      run({ snrDb: -30, samples: 30, joins: true, ...settings }).facts.filter((fact) => fact === "not-joined").length;
    // At −30 dB the join never succeeds. The wide deadband would have sent only the first of the 30 readings.
    expect(lost({})).toBe(30);
    expect(lost({ delta: 1e6 })).toBe(1);
  });

  it("varies the data rate and backs off with LoRa Basics Modem", () => {
    const { device } = run({ snrDb: -30, samples: 60, joins: true, deviceStack: "lora-basics-modem" });
    expect(new Set(device).size).toBeGreaterThan(3);
    const airtimeMs = device.reduce((sum, ms) => sum + ms, 0);
    expect(airtimeMs).toBeGreaterThan(20_000);
    // The join airtime budget of the first hour is 36 s.
    expect(airtimeMs).toBeLessThan(36_000);
  });

  it("retries without gateway coverage until its join airtime budget is spent", () => {
    const { device, gateway } = run({ snrDb: -30, samples: 30, joins: true, deviceStack: "loramac-node" });
    // 24 Join-Requests of 1483 ms fit into the budget of 36 s.
    expect(device).toEqual(new Array(24).fill(1483));
    expect(gateway).toEqual([]);
  });
});
