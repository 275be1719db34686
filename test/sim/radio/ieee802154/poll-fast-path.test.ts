import { expect, test } from "vitest";
import { Kernel } from "../../../../sim/kernel/kernel.ts";
import type { ListeningPolicy } from "../../../../sim/radio/ieee802154/wake-schedule.ts";
import { World } from "../../../../sim/world.ts";
import { radioWorldOf } from "../../../support/radio-worlds.ts";
import { flooder } from "../../../support/toy-protocols.ts";
import { PLAIN } from "../../../support/worlds.ts";
import { ALWAYS_ON, Harness } from "./harness.ts";

const LEAVES = 12;
const UNTIL_US = 120_000_000;
/** Events of a poll after that which begins it: assessment, two frames, and before each a turn-round. */
const STEPS = 5;

/** Counts the steps that were played without an event. */
class Counting extends Kernel {
  passed = 0;

  override pass(delayUs: number): void {
    this.passed++;
    super.pass(delayUs);
  }
}

class StepByStep extends Kernel {
  override isQuietFor(): boolean {
    return false;
  }
}

/** A relay, one beside it that overhears, and leaves that ask often enough to meet; some links lose frames in noise. */
function polled(kernel: Kernel, seed: string): Harness {
  const leaf: ListeningPolicy = { kind: "sleepy-leaf", pollIntervalUs: 300_000, parent: 0 };
  const policies = [ALWAYS_ON, ALWAYS_ON, ...Array.from({ length: LEAVES }, () => leaf)];
  const harness = new Harness((from, to) => -1 + ((from + to) % 9), policies, {
    seed,
    kernel,
    clockDriftPpm: (node) => node * 40,
    isTaken: (from, to, startUs) => (startUs + from + to) % 97 === 0,
  });
  for (let i = 0; i < 60; i++) {
    harness.sendAt(1_900_003 * i + 17, 0, 2 + (i % LEAVES), 60, i);
    harness.sendAt(1_900_003 * i + 1_200_000, 2 + ((i * 5) % LEAVES), 0, 40, i);
  }
  return harness.run(UNTIL_US);
}

test.each(["a", "b", "c"])("polls that are played at once come to the same as step by step (seed %s)", (seed) => {
  const kernel = new Counting();
  const atOnce = polled(kernel, seed);
  const stepped = polled(new StepByStep(), seed);
  expect(kernel.passed).toBeGreaterThan(1000 * STEPS);
  expect(atOnce.kernel.fired).toBe(stepped.kernel.fired);
  expect(atOnce.reports).toEqual(stepped.reports);
  expect(atOnce.residencyUs).toEqual(stepped.residencyUs);
  for (let node = 0; node < LEAVES + 2; node++)
    expect(atOnce.medium.air.lockedUs(node)).toBe(stepped.medium.air.lockedUs(node));
  // The polls met all that may become of them.
  for (const outcome of ["received", "below-sensitivity", "link-loss", "no-acknowledgement"])
    expect(stepped.count("outcome", outcome)).toBeGreaterThan(0);
});

test("a battery ends in the middle of a poll as it does step by step", () => {
  const ended = new Set<number>();
  for (let i = 0; i < 60; i++) {
    const positions = [20, 25, 30, 35].map((x) => ({ x, y: x % 2 === 0 ? 10 : -10 }));
    const spec = radioWorldOf({
      ...PLAIN,
      positions,
      shadowingDb: 0,
      listening: "always-on",
      sleepyLeaves: true,
      samples: 3,
      periodUs: 5_000_000,
      capacityC: 1e-4 + i * 3e-6,
    });
    const [atOnce, stepped] = [spec, { ...spec, profileClock: () => 0 }].map((each) => new World(each, flooder(0)));
    for (const world of [atOnce, stepped]) world.run();
    expect(atOnce.diedUs).toEqual(stepped.diedUs);
    expect(atOnce.digest.total()).toBe(stepped.digest.total());
    for (const diedUs of stepped.diedUs) if (diedUs < spec.durationUs) ended.add(diedUs);
  }
  expect(ended.size).toBeGreaterThan(60);
});
