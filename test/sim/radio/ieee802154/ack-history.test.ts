/** Under low-power listening, a sender predicts a neighbour's wake-ups from the time of its last ACK. */
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { AckHistory } from "../../../../sim/radio/ieee802154/wake-predictor.ts";
import { checkProperty } from "../../../support/properties.ts";

const NODES = 4;
const node = fc.nat(NODES - 1);
/** Limits after which a neighbour's wake phase is discarded: Contiki 3.0, phase.c. */
const MAX_MISSES = 16;
const MAX_MISSING_US = 30_000_000;

interface Entry {
  readonly atUs: number;
  misses: number;
  missingSinceUs: number;
}

/** A transmission from `from` to `to`, `laterUs` after the previous one. */
interface Step {
  readonly isAcked: boolean;
  readonly from: number;
  readonly to: number;
  readonly laterUs: number;
}

/** Records ACKs and misses, and compares all pairs with a map model after each step. */
function matchesModel(history: AckHistory, clock: { nowUs: number }, steps: readonly Step[]): boolean {
  const expected = new Map<string, Entry>();
  clock.nowUs = 0;
  return steps.every(({ isAcked, from, to, laterUs }) => {
    clock.nowUs += laterUs;
    const { nowUs } = clock;
    const entry = expected.get(`${from} ${to}`);
    if (isAcked) {
      history.note(from, to, nowUs);
      expected.set(`${from} ${to}`, { atUs: nowUs, misses: 0, missingSinceUs: 0 });
    } else {
      history.recordMiss(from, to);
      if (entry !== undefined) {
        if (entry.misses++ === 0) entry.missingSinceUs = nowUs;
        if (entry.misses >= MAX_MISSES || nowUs - entry.missingSinceUs >= MAX_MISSING_US)
          expected.delete(`${from} ${to}`);
      }
    }
    for (let a = 0; a < NODES; a++)
      for (let b = 0; b < NODES; b++)
        if (history.contact(a, b)?.ackUs !== expected.get(`${a} ${b}`)?.atUs) return false;
    return true;
  });
}

const laterUs = fc.constantFrom(0, 1000, 2_000_000, MAX_MISSING_US);
const steps = fc.array(fc.record({ isAcked: fc.boolean(), from: node, to: node, laterUs }), { maxLength: 60 });
/** Consecutive misses on one link, so that the limit of sixteen is reached. */
const misses = fc.tuple(node, node, fc.nat(20)).map(([from, to, count]) => {
  const missed = Array.from({ length: count }, () => ({ isAcked: false, from, to, laterUs: 1000 }));
  return [{ isAcked: true, from, to, laterUs: 0 }, ...missed];
});
const anyHistory = fc.tuple(steps, misses, steps).map((parts) => parts.flat());

test("AckHistory keeps the last ACK time per link until too many ACKs are missed", async () => {
  const clock = { nowUs: 0 };
  await fc.assert(fc.property(anyHistory, (all) => matchesModel(new AckHistory(NODES, clock), clock, all)));
});

test("the comparison detects an entry that expires after a single miss", async () => {
  class ExpiresAtOnce extends AckHistory {
    override recordMiss(transmitter: number, receiver: number): void {
      for (let i = 0; i < MAX_MISSES; i++) super.recordMiss(transmitter, receiver);
    }
  }
  const clock = { nowUs: 0 };
  const { failed } = await checkProperty(
    fc.property(anyHistory, (all) => matchesModel(new ExpiresAtOnce(NODES, clock), clock, all)),
  );
  expect(failed).toBe(true);
});
