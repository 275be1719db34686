/**
 * Collisions and retries of unslotted CSMA-CA. `Harness` runs the MAC, given each link's SNR in dB and each node's MAC mode.
 * It logs "air" when a transmission starts and "ended" with a send's outcome. `sendAt(µs, from, to)` broadcasts without `to`.
 */
import { describe, expect, test } from "vitest";
import { ALWAYS_ON, Harness } from "./harness.ts";

const ROUND_US = 200_000;
const ROUNDS = 3000;

/**
 * In each round, `contenders` mutually audible nodes get a frame at the same time. Returns the fraction of rounds in
 * which the first transmission collides.
 */
function firstCollisions(contenders: number): number {
  const harness = new Harness(() => 40, new Array(contenders + 1).fill(ALWAYS_ON), {
    access: "csma-ca",
    queueFrames: 8,
  });
  for (let round = 0; round < ROUNDS; round++) {
    for (let node = 0; node < contenders; node++) harness.sendAt((round + 1) * ROUND_US, node);
  }
  harness.run((ROUNDS + 1) * ROUND_US);
  const starts = Array.from({ length: ROUNDS }, () => [] as number[]);
  for (const { atUs } of harness.of("air")) starts[Math.floor(atUs / ROUND_US) - 1].push(atUs);
  let collisions = 0;
  for (const times of starts) {
    const first = Math.min(...times);
    if (times.filter((atUs) => atUs === first).length > 1) collisions++;
  }
  return collisions / ROUNDS;
}

describe("unslotted CSMA-CA", () => {
  // Each contender waits for 0 … 7 unit periods (BE = 3). The first transmission collides exactly if another contender drew
  // the same minimum: one period later the channel is already busy (320 µs = CCA 128 + turnaround 192).
  // P(unique minimum) = n/8 · Σ_k (k/8)^(n−1), k = 0 … 7.
  test.each([2, 3, 5])(
    "with %i contenders, the first frame collides with the probability of a tied minimum back-off",
    (n) => {
      let unique = 0;
      for (let k = 0; k < 8; k++) unique += (n / 8) * (k / 8) ** (n - 1);
      const expected = 1 - unique;
      const tolerance = 4 * Math.sqrt((expected * (1 - expected)) / ROUNDS);
      expect(Math.abs(firstCollisions(n) - expected)).toBeLessThan(tolerance);
    },
  );

  test("has a collision rate that is distinguishable from that of BE = 4", () => {
    // Two contenders tie with a probability of 1/16 at BE = 4, and 1/8 at BE = 3.
    const ofBe4 = 1 / 16;
    const tolerance = 4 * Math.sqrt((ofBe4 * (1 - ofBe4)) / ROUNDS);
    expect(Math.abs(firstCollisions(2) - ofBe4)).toBeGreaterThan(tolerance);
  });
});

// The standard's default is three retries.
test.each([
  { retries: undefined, times: 4 },
  { retries: 0, times: 1 },
  { retries: 15, times: 16 },
])("with `retries` of $retries, an unacknowledged frame is transmitted $times times", ({ retries, times }) => {
  const [sender, receiver] = [0, 1];
  const harness = new Harness(() => 20, [ALWAYS_ON, ALWAYS_ON], { retries });
  harness.at(1, () => harness.medium.powerDown(receiver));
  harness.sendAt(1000, sender, receiver);
  harness.run(1_000_000);
  expect(harness.of("air", sender)).toHaveLength(times);
  expect(harness.of("ended", sender)).toMatchObject([{ detail: "lost" }]);
});
