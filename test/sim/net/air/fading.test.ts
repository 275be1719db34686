/** Fading on IEEE 802.15.4 links. The harness takes each link's mean SNR in dB and each node's MAC mode; `SILENT` is no link. */
import { describe, expect, it } from "vitest";
import { createFading } from "../../../../models/channel/fading.ts";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import { radioReachability, withWeakLinks } from "../../../../sim/net/reachability.ts";
import { layer } from "../../../../sim/radio/ieee802154/phy.ts";
import { MAC_OVERHEAD_BYTES } from "../../../../sim/radio/ieee802154/standard.ts";
import { runText } from "../../../support/scenarios.ts";
import { ALWAYS_ON, Harness, SILENT } from "../../radio/ieee802154/harness.ts";
import { radioKeys } from "../../radio/ieee802154/ns3-grid.ts";

const FRAMES = 1500;
const BYTES = 50;
const LOSSLESS = { meanLoss: 0, isLost: () => false };
const LPL = { kind: "lpl", intervalUs: 125_000, guardUs: 0, phase: "independent", spreadUs: 0, clockTolerancePpm: 0 };
const fadingOf = (nodes, options = { frame: { deviationDb: 6 } }) =>
  createFading({ nodeKeys: radioKeys("fades", nodes).frameError, ...options });

function broadcasts(snrDb, policies, fading) {
  const harness = new Harness((from, to) => (from + to === 1 ? snrDb : SILENT), policies, { fading });
  for (let i = 0; i < FRAMES; i++) harness.sendAt(i * 300_007, 0, undefined, BYTES);
  return harness.run(FRAMES * 300_007);
}

describe("a faded link", () => {
  // Title, mean SNR in dB, MAC modes, and 1 if the signal must also wake the receiver.
  it.each([
    ["below the lock threshold", -7, [ALWAYS_ON, ALWAYS_ON], 0],
    ["with a link margin", 5, [ALWAYS_ON, ALWAYS_ON], 0],
    ["in a sparse field", 5, [ALWAYS_ON, ALWAYS_ON, ALWAYS_ON], 0],
    ["too weak to wake on average", 8, [LPL, LPL], 1],
    ["to a sleeping receiver", 14, [LPL, LPL], 1],
  ])("%s has the delivery ratio that routing assumes", (_, snrDb, policies, sleeps) => {
    const harness = broadcasts(snrDb, policies, fadingOf(policies.length));
    const { rows, ccaUnits } = harness.medium.air;
    const field = { layer, rows, wakeUnits: () => sleeps * ccaUnits };
    const expected = 1 - radioReachability(field, LOSSLESS, BYTES + MAC_OVERHEAD_BYTES).meanLoss(0, 1);
    // 0.04 is at least three standard errors for 1,500 frames.
    const isNear = (each) => Math.abs(each.of("delivered", 1).length / FRAMES - expected) < 0.04;
    expect(isNear(harness)).toBe(true);
    expect(harness.count("outcome", "collision")).toBe(0);
    expect(isNear(broadcasts(snrDb, policies, undefined))).toBe(false);
  });

  it("has the same slow fades for any traffic", () => {
    const fading = fadingOf(2, { frame: { deviationDb: 0 }, slow: { deviationDb: 10, correlationUs: 10e6 } });
    for (const [periodUs, bytes] of [
      [300_007, 20],
      [410_000, 90],
    ]) {
      const harness = new Harness(() => 0, [ALWAYS_ON, ALWAYS_ON], { fading });
      for (let i = 0; i < 800; i++) harness.sendAt(i * periodUs, 0, undefined, bytes);
      const heardUs = harness
        .run(800 * periodUs)
        .of("delivered")
        .map(({ atUs }) => atUs);
      const strong = harness.of("air").filter(({ atUs }) => fading.gain(0, 1, atUs) > 2);
      expect(strong.length).toBeGreaterThan(100);
      expect(strong.every(({ atUs }) => heardUs.some((endUs) => endUs > atUs && endUs < atUs + 5000))).toBe(true);
      expect(heardUs.filter((atUs) => fading.gain(0, 1, atUs) < 0.3)).toEqual([]);
    }
  });

  it("gives the same results with and without the fast paths", () => {
    const leaf = { kind: "sleepy-leaf", pollIntervalUs: 300_000, parent: 0 };
    const policies = [ALWAYS_ON, ALWAYS_ON, leaf, leaf, leaf, leaf];
    const play = (kernel) => {
      const harness = new Harness((from, to) => 2 * (from + to) - 2, policies, { kernel, fading: fadingOf(6) });
      for (let i = 0; i < 30; i++) harness.sendAt(1_900_003 * i, i % 2, 1 - (i % 2));
      return harness.run(60e6);
    };
    // The fast paths run steps without kernel events while nothing else is due; `passed` counts those steps.
    let passed = 0;
    class Counting extends Kernel {
      override pass(delayUs) {
        passed++;
        super.pass(delayUs);
      }
    }
    const atOnce = play(new Counting());
    const stepped = play(Object.assign(new Kernel(), { isQuietFor: () => false }));
    expect(passed).toBeGreaterThan(1000);
    expect(stepped.count("outcome", "below-sensitivity")).toBeGreaterThan(10);
    expect(atOnce.reports).toEqual(stepped.reports);
    const locked = ({ medium }) => policies.map((_, node) => medium.air.lockedUs(node));
    expect(locked(atOnce)).toEqual(locked(stepped));
  });
});

describe("weak links", () => {
  /** The usable neighbours of gateway 0 in a star, given the SNRs of nodes 1, 2, … in dB. */
  function neighboursOfGateway(snrsDb, fading, mayBePartitioned = false) {
    const snrDb = (from, to) => (from * to === 0 ? snrsDb[from + to - 1] : SILENT);
    const policies = [0, ...snrsDb].map(() => ALWAYS_ON);
    const { rows } = new Harness(snrDb, policies, { fading }).medium.air;
    const site = { vertices: policies.map((_, node) => ({ isGateway: node === 0 })), mayBePartitioned };
    return withWeakLinks({ layer, rows }, site, (field) => radioReachability(field, LOSSLESS))[1].graph.neighbours[0];
  }

  it("are used without fading only if the site would otherwise be rejected as partitioned", () => {
    // −2 dB is a weak link and −4.5 dB is unusable. A site is rejected if at least half of its nodes are unreachable.
    expect(neighboursOfGateway([20, -2, -4.5], undefined)).toEqual([1, 2]);
    expect(neighboursOfGateway([20, -2, -4.5], undefined, true)).toEqual([1]);
    expect(neighboursOfGateway([20, -2, 20], undefined)).toEqual([1, 3]);
  });

  it("are used with fading by any node without a good path", () => {
    expect(neighboursOfGateway([20, -7, 20, 20, -14], fadingOf(6))).toEqual([1, 2, 3, 4]);
  });
});

describe.each([
  ["ieee802154", "nrf52840", "mqtt", 70],
  ["ble", "nrf52840", "bluetooth-mesh", 60],
  ["wifi", "esp32", "mqtt", 250],
])("a scenario with %s", (radio, board, kind, spacing) => {
  const text = `
title: One link
duration: 5 min
nodes: { count: 1, gateways: 1, board: ${board}, placement: { kind: grid, spacing: ${spacing} m } }
radio: { kind: ${radio} }
sensor: { kind: episodes, every: 5 s, baseline: 50 Hz, noise: 20 Hz, episode: { every: 1 h, lasts: 1 min } }
encoder: { kind: level-hdc, dimensions: 16, range: [20 Hz, 80 Hz] }
protocols: { one: { kind: ${kind} }, two: { kind: ${kind} } }
`;

  it("has the same fading whatever the protocol is named", () => {
    const { one, two } = runText(text, ["channel.fading={ kind: log-normal, deviation: 12 dB }"]).protocols;
    const milder = runText(text, ["channel.fading={ kind: log-normal, deviation: 6 dB }"]).protocols;
    expect(one.digest).toBe(two.digest);
    expect(one.digest).not.toBe(milder.one.digest);
  });
});
