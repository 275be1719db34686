/**
 * Throughput of the IEEE 802.15.4 MAC under Poisson traffic, against the closed forms for ALOHA.
 * `Harness` runs the MAC, given each link's SNR in dB and each node's MAC mode. In its log, `other` is a delivered frame's sender.
 */
import { describe, expect, test } from "vitest";
import { exponentialFromUniform } from "../../../../models/base/maths.ts";
import { deriveKey, streamKey, uniform } from "../../../../models/base/random.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";

const PAIRS = 20;
const AIRTIME_US = 2144;
const DURATION_US = 60_000_000;

/**
 * Pairs of a transmitter i and its receiver PAIRS + i. Every other transmitter is 20 dB stronger at that receiver, so any
 * overlap destroys the frame (no capture). Returns offered load and throughput in frames per airtime.
 */
function simulate(
  offered: number,
  access: "aloha" | "csma-ca",
): { readonly offered: number; readonly throughput: number } {
  const snr = (from: number, to: number): number => (to === from + PAIRS ? 20 : 40);
  const harness = new Harness(snr, new Array(2 * PAIRS).fill(ALWAYS_ON), { access, queueFrames: 64 });
  const meanUs = (AIRTIME_US * PAIRS) / offered;
  const arrivals = deriveKey(streamKey("load", "node"), "arrivals");
  for (let node = 0; node < PAIRS; node++) {
    let atUs = 0;
    for (let i = 0; ; i++) {
      atUs += exponentialFromUniform(uniform(arrivals, node * 1e6 + i), meanUs);
      if (atUs >= DURATION_US) break;
      harness.sendAt(Math.floor(atUs), node);
    }
  }
  harness.run(DURATION_US);
  const received = harness.of("delivered").filter(({ node, other }) => node === other + PAIRS).length;
  const perAirtime = AIRTIME_US / DURATION_US;
  return { offered: harness.of("air").length * perAirtime, throughput: received * perAirtime };
}

describe("pure ALOHA", () => {
  test.each([0.1, 0.25, 0.5])("at an offered load of %f has the throughput G e^(−2G)", (target) => {
    const { offered, throughput } = simulate(target, "aloha");
    // A transmitter does not collide with itself: the others' load is (n − 1)/n of the total.
    const others = (offered * (PAIRS - 1)) / PAIRS;
    const expected = offered * Math.exp(-2 * others);
    const frames = (throughput * DURATION_US) / AIRTIME_US;
    // Collisions destroy frames in clusters, so the variance is up to twice that of independent losses.
    const tolerance = (4 * Math.SQRT2) / Math.sqrt(frames);
    expect(Math.abs(throughput / expected - 1)).toBeLessThan(tolerance);
    expect(tolerance).toBeLessThan(0.12);
  });

  test("does not match the throughput of slotted ALOHA, G e^(−G)", () => {
    const { offered, throughput } = simulate(0.5, "aloha");
    expect(throughput / (offered * Math.exp(-offered))).toBeLessThan(0.75);
  });
});

test("CSMA-CA exceeds the peak throughput of pure ALOHA", () => {
  const { throughput } = simulate(0.5, "csma-ca");
  // The peak of pure ALOHA is 1/(2e) = 0.184.
  expect(throughput).toBeGreaterThan(0.35);
});
