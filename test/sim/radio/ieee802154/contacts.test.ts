import fc from "fast-check";
import { expect, test } from "vitest";
import { AckHistory } from "../../../../sim/radio/ieee802154/wake-predictor.ts";

const NODES = 4;
const node = fc.nat(NODES - 1);
/** After which contacts are forgotten: Contiki 3.0, phase.c. */
const MISSES = 16;
const MISSING_US = 30_000_000;

interface Known {
  readonly atUs: number;
  misses: number;
  missingSinceUs: number;
}

/** Notes and misses, and asks after each step for all pairs; a map by pair is what it has to be. */
function isMap(
  contacts: AckHistory,
  clock: { nowUs: number },
  steps: readonly (readonly [boolean, number, number, number])[],
): boolean {
  const expected = new Map<string, Known>();
  clock.nowUs = 0;
  return steps.every(([isNoted, from, to, laterUs]) => {
    clock.nowUs += laterUs;
    const { nowUs } = clock;
    const known = expected.get(`${from} ${to}`);
    if (isNoted) {
      contacts.note(from, to);
      expected.set(`${from} ${to}`, { atUs: nowUs, misses: 0, missingSinceUs: 0 });
    } else {
      contacts.recordMiss(from, to);
      if (known !== undefined) {
        if (known.misses++ === 0) known.missingSinceUs = nowUs;
        if (known.misses >= MISSES || nowUs - known.missingSinceUs >= MISSING_US) expected.delete(`${from} ${to}`);
      }
    }
    for (let a = 0; a < NODES; a++)
      for (let b = 0; b < NODES; b++) {
        const lastUs = expected.get(`${a} ${b}`)?.atUs;
        if (contacts.sinceAckUs(a, b) !== (lastUs === undefined ? undefined : nowUs - lastUs)) return false;
      }
    return true;
  });
}

const later = fc.constantFrom(0, 1000, 2_000_000, MISSING_US);
const steps = fc.array(fc.tuple(fc.boolean(), node, node, later), { maxLength: 60 });
/** Misses follow each other on one link, so that they come to sixteen. */
const misses = fc.tuple(node, node, fc.nat(20)).map(([from, to, count]) => {
  const missed = Array.from({ length: count }, () => [false, from, to, 1000] as const);
  return [[true, from, to, 0] as const, ...missed];
});
const course = fc.tuple(steps, misses, steps).map((parts) => parts.flat());

test("contacts are a map of times by transmitter and receiver, until too many acknowledgements are missed", () => {
  const clock = { nowUs: 0 };
  fc.assert(fc.property(course, (all) => isMap(new AckHistory(NODES, clock), clock, all)));
});

test("would not be one if a single miss made them forget", () => {
  class Forgetful extends AckHistory {
    override recordMiss(transmitter: number, receiver: number): void {
      for (let i = 0; i < MISSES; i++) super.recordMiss(transmitter, receiver);
    }
  }
  const clock = { nowUs: 0 };
  const { failed } = fc.check(fc.property(course, (all) => isMap(new Forgetful(NODES, clock), clock, all)));
  expect(failed).toBe(true);
});
