// A LoRaWAN line of three gateways and two devices. `tallied` runs it, and lists the messages published (`sent`), those delivered at each
// node (`got`), the number of `frames` on air, and the counters (`facts`).
import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../../../models/board/catalogue.ts";
import { createBernoulli } from "../../../../../models/link/loss-catalogue.ts";
import { lorawan } from "../../../../../sim/protocol/baseline/lorawan/lorawan.ts";
import { regions } from "../../../../../sim/radio/lora/regions.ts";
import { World } from "../../../../../sim/world.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { loraWorld } from "../../../../support/lora-worlds.ts";
import { tallied } from "../../../../support/tally.ts";
import { PLAIN, worldOf } from "../../../../support/worlds.ts";

const context = { encoder: undefined, epochMs: 0, audience: "sink" } as const;
const SAMPLES = 20;
const US_PER_S = 1e6;

const protocolOf = (settings: object) => lorawan.build(defaultsOf(lorawan.parameters, settings), context);

/** Gateways 0 and 2 receive device 1, and gateways 2 and 4 device 3; the first of each pair has the higher SNR. */
function worldSpec({ loss }) {
  const plain = worldOf({ ...PLAIN, nodes: 5, periodUs: 60 * US_PER_S, samples: SAMPLES, bootSpreadUs: 20 * US_PER_S });
  const snrDb = (from: number, to: number) => (Math.abs(from - to) > 1 ? undefined : from < to ? 10 : 12);
  const { medium } = loraWorld(5, snrDb, {
    isDevice: Uint8Array.of(0, 1, 0, 1, 0),
    demodulators: Uint8Array.of(8, 1, 8, 1, 8),
    downlink: {
      deviceClass: "A",
      first: regions.eu868.firstWindow,
      second: { ...regions.eu868.secondWindow, joinedFactors: {}, band: 0 },
    },
    loss: createBernoulli(loss),
  });
  const nodes = plain.nodes.map((node, i) => {
    const mains = i % 2 === 0 ? { isGateway: true, battery: undefined, sensor: undefined, bootUs: 0 } : {};
    return { ...node, board: boardCatalogue.rak4631, ...mains };
  });
  return { ...plain, durationUs: plain.durationUs + 60 * US_PER_S, nodes, medium };
}

function run(settings: object, { loss } = { loss: 0 }) {
  const { tally } = tallied(worldSpec({ loss }), protocolOf(settings));
  return { tally, delivered: tally.got.flat().sort(), published: tally.sent.toSorted() };
}

describe("several gateways", () => {
  it("receive the same uplink, which the network server delivers once", () => {
    const { tally, delivered, published } = run({});
    expect(published).toHaveLength(2 * SAMPLES);
    expect(delivered).toEqual(published);
    expect(tally.facts).toEqual(new Map([["duplicate", 2 * SAMPLES]]));
    expect(tally.frames).toBe(2 * SAMPLES);
  });

  it("acknowledge an uplink only through the gateway with the highest SNR", () => {
    const { tally, delivered, published } = run({ confirmed: true });
    expect(delivered).toEqual(published);
    // Two devices, each with one uplink and one acknowledgement per sample.
    expect(tally.frames).toBe(4 * SAMPLES);
    // Which nodes ever transmitted: all but gateway 4.
    expect(tally.lastFrameUs.map((us) => us >= 0)).toEqual([true, true, true, true, false]);
  });

  it("deliver each confirmed uplink once despite frame loss, but lose some unconfirmed ones", () => {
    const confirmed = run({ confirmed: true, transmissions: 8 }, { loss: 0.3 });
    expect(confirmed.delivered).toEqual(confirmed.published);
    expect(confirmed.tally.facts.get("repeated")).toBeGreaterThan(0);
    const { delivered, published } = run({}, { loss: 0.3 });
    expect(delivered.length).toBeLessThan(published.length);
    expect(published).toEqual(expect.arrayContaining(delivered));
  });

  it("and their devices resume from a snapshot with the same digest", () => {
    // A change restores all nodes from their snapshots at `atUs`, under the given protocol. The digest is a hash of the run.
    const digestOf = (...changes) => {
      const world = new World(worldSpec({ loss: 0.3 }), protocolOf({ confirmed: true }), [], changes);
      world.run();
      return world.digest.total();
    };
    const undisturbed = digestOf();
    for (const atS of [1, 30.1, 300, 601.3])
      expect(digestOf({ atUs: atS * US_PER_S, protocol: protocolOf({ confirmed: true }) })).toBe(undisturbed);
    expect(digestOf({ atUs: 300 * US_PER_S, protocol: protocolOf({ confirmed: false }) })).not.toBe(undisturbed);
  });
});
