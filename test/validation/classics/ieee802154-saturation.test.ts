/**
 * Saturation throughput against ns-3 3.37's lr-wpan. A CCA lasts 8 symbols (IEEE Std 802.15.4-2006, 6.9.9), but that of ns-3 misses a frame
 * that ends within them. Giving either simulator the other's CCA removes the difference.
 */
import { expect, it, onTestFinished, vi } from "vitest";
import { meanOf } from "../../../models/base/sums.ts";
import { WirelessChannel } from "../../../sim/net/air/wireless-channel.ts";
import { CCA_US } from "../../../sim/radio/ieee802154/standard.ts";
import { runShipped } from "../../support/scenarios.ts";
import { sweepHere } from "../../support/threads-here.ts";
import { sweepClassic } from "./support.ts";

sweepHere();

const NAME = "classics/ieee802154-saturation";

/** Distinct frames that ns-3's sink received in 20 s, in runs 1 to 5, by the number of senders. */
const NS3 = {
  1: [3052, 3043, 3035, 3055, 3048],
  2: [3182, 3181, 3142, 3167, 3164],
  5: [3184, 3168, 3202, 3198, 3196],
  10: [2914, 2937, 2911, 2925, 2905],
  20: [2378, 2355, 2378, 2366, 2363],
  50: [1146, 1139, 1126, 1167, 1104],
};
/** The same, with a CCA that includes the power at its start. */
const NS3_WHOLE_CCA = {
  1: [3052, 3043, 3035, 3055, 3048],
  2: [3200, 3195, 3169, 3210, 3206],
  5: [3329, 3368, 3355, 3306, 3362],
  10: [3220, 3237, 3246, 3224, 3224],
  20: [2696, 2675, 2713, 2677, 2741],
  50: [1238, 1226, 1232, 1257, 1233],
};

/** Each frame carries 86 B of application payload. */
const bpsOf = (frames: number[]) => (meanOf(frames) * 86 * 8) / 20;
const deviation = (bps: number, frames: number[]) => Math.abs(bps / bpsOf(frames) - 1);
const throughputBps = (set: string[]) => runShipped(NAME, set).protocols["send-all"].metrics.throughputBps;

it("throughput is within 5 % of ns-3 with a CCA of 8 symbols", async () => {
  const { curves, comparisons } = await sweepClassic("ieee802154-saturation", { seeds: 2 });
  expect(curves.map(({ points }) => points)).toEqual(
    [NS3, NS3_WHOLE_CCA].map((runs) =>
      Object.entries(runs).map(([n, frames]) => [Number(n), Math.round(bpsOf(frames))]),
    ),
  );
  const [, wholeCca] = comparisons;
  expect(wholeCca).toHaveLength(6);
  for (const { x, simulated, reference } of wholeCca)
    expect(Math.abs(simulated / reference - 1), `${x} senders`).toBeLessThan(0.05);
}, 300_000);

it.each([10, 20])(
  "with %i senders, it matches unchanged ns-3 only if a CCA senses just its last µs",
  (senders) => {
    const set = [`nodes.count=${senders}`];
    expect(deviation(throughputBps(set), NS3[senders])).toBeGreaterThan(0.05);
    const { beginCca } = WirelessChannel.prototype;
    const spy = vi.spyOn(WirelessChannel.prototype, "beginCca").mockImplementation(function (node, afterUs) {
      beginCca.call(this, node, afterUs + CCA_US - 1);
    });
    onTestFinished(() => spy.mockRestore());
    expect(deviation(throughputBps(set), NS3[senders])).toBeLessThan(0.05);
  },
  120_000,
);

it.each([
  [5, 8, 5, [2956, 2978, 2964]],
  [2, 3, 1, [2111, 2076, 2115]],
])(
  "10 senders with macMinBE %i, macMaxBE %i and macMaxCSMABackoffs %i match ns-3 with a CCA of 8 symbols",
  (min, max, backoffs, frames) => {
    const set = [`radio.minBackoffExponent=${min}`, `radio.maxBackoffExponent=${max}`, `radio.maxBackoffs=${backoffs}`];
    expect(deviation(throughputBps(["nodes.count=10", ...set]), frames)).toBeLessThan(0.05);
  },
  120_000,
);

it("macMinBE above macMaxBE is refused", () => {
  expect(() => throughputBps(["radio.minBackoffExponent=6"])).toThrow(/radio\.maxBackoffExponent/u);
});
