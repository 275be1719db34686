import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../../models/board/catalogue.ts";
import { createBernoulli } from "../../../../../models/link/loss-catalogue.ts";
import { lorawan } from "../../../../../sim/protocol/baseline/lorawan/lorawan.ts";
import { World } from "../../../../../sim/world.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { loraWorld } from "../../../../support/lora-worlds.ts";
import { tallied } from "../../../../support/tally.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";

const context = { encoder: undefined, epochMs: 0, audience: "sink" } as const;
const SAMPLES = 20;
const US_PER_S = 1e6;

const protocolOf = (settings: object) => lorawan.build(defaultsOf(lorawan.parameters, settings), context);

/** Devices between gateways, on LoRa: 0 and 2 hear device 1, 2 and 4 device 3, each the first one better. */
function yard(loss = 0) {
  const plain = worldOf({ ...PLAIN, nodes: 5, periodUs: 60 * US_PER_S, samples: SAMPLES, bootSpreadUs: 20 * US_PER_S });
  const { medium } = loraWorld(5, (from, to) => (Math.abs(from - to) > 1 ? undefined : from < to ? 10 : 12), {
    isDevice: Uint8Array.of(0, 1, 0, 1, 0),
    demodulators: Uint8Array.of(8, 1, 8, 1, 8),
    downlink: {
      deviceClass: "A",
      firstBandwidthHz: 125_000,
      second: { spreadingFactor: 12, bandwidthHz: 125_000, band: 0 },
    },
    loss: createBernoulli(loss),
  });
  const nodes = plain.nodes.map((node, i) => {
    const mains = i % 2 === 0 ? { isGateway: true, battery: undefined, sensor: undefined, bootUs: 0 } : {};
    return { ...node, board: boardCatalogue.rak4631, ...mains };
  });
  return { ...plain, durationUs: plain.durationUs + 60 * US_PER_S, nodes, medium };
}

function run(settings: object, loss = 0) {
  const { tally } = tallied(yard(loss), protocolOf(settings));
  return { tally, passedOn: tally.got.flat().sort(), published: tally.sent.toSorted() };
}

describe("several gateways", () => {
  it("hear the same message, and the network server passes it on once", () => {
    const { tally, passedOn, published } = run({});
    expect(published).toHaveLength(2 * SAMPLES);
    expect(passedOn).toEqual(published);
    expect(tally.facts).toEqual(new Map([["duplicate", 2 * SAMPLES]]));
    expect(tally.frames).toBe(2 * SAMPLES);
  });

  it("leave the acknowledgement to the one that heard it best", () => {
    const { tally, passedOn, published } = run({ confirmed: true });
    expect(passedOn).toEqual(published);
    expect(tally.frames).toBe(4 * SAMPLES);
    expect(tally.lastFrameUs.map((us) => us >= 0)).toEqual([true, true, true, true, false]);
  });

  it("pass on each confirmed message once where frames are lost, and not all others", () => {
    const confirmed = run({ confirmed: true, transmissions: 8 }, 0.3);
    expect(confirmed.passedOn).toEqual(confirmed.published);
    expect(confirmed.tally.facts.get("repeated")).toBeGreaterThan(0);
    const { passedOn, published } = run({}, 0.3);
    expect(passedOn.length).toBeLessThan(published.length);
    expect(published).toEqual(expect.arrayContaining(passedOn));
  });

  it("and their devices go on from a snapshot as if nothing had been", () => {
    const digestOf = (...changes) => {
      const world = new World(yard(0.3), protocolOf({ confirmed: true }), [], changes);
      world.run();
      return world.digest.total();
    };
    const undisturbed = digestOf();
    for (const atS of [1, 30.1, 300, 601.3])
      expect(digestOf({ atUs: atS * US_PER_S, protocol: protocolOf({ confirmed: true }) })).toBe(undisturbed);
    expect(digestOf({ atUs: 300 * US_PER_S, protocol: protocolOf({ confirmed: false }) })).not.toBe(undisturbed);
  });
});
