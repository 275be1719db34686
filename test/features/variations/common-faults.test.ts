// The common faults are a standard set for any scenario: a gateway outage, jamming and the loss of a relay.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { commonFaults } from "../../../src/features/variations/common-faults.ts";

const NETWORK = { gateways: 1, hasRelays: true };
const secondsOf = (text) => Number(text.replace(" s", ""));
const DAY_S = 24 * 3600;

/** Whether each fault ends before the next starts, and the last fault ends at least two hours before the run does. */
function leavesRecoveryTime(faults, durationS) {
  const spans = faults.map(({ at, for: lasts = "0 s" }) => ({
    startS: secondsOf(at),
    endS: secondsOf(at) + secondsOf(lasts),
  }));
  // Faults with the same start and end are one occurrence.
  const distinct = spans.filter(
    (span, i) => i === spans.findIndex(({ startS, endS }) => startS === span.startS && endS === span.endS),
  );
  return distinct.every(
    ({ startS, endS }, i) => startS >= 0 && endS <= (distinct[i + 1]?.startS ?? durationS - 2 * 3600),
  );
}

it("leaves time to recover after each fault, for any run duration", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 60, max: 400 * DAY_S }), fc.boolean(), (durationS, hasRelays) => {
      for (const { faults, occurrences } of commonFaults(durationS, { gateways: 1, hasRelays })) {
        expect(new Set(faults.map(({ at }) => at)).size).toBe(occurrences);
        expect(leavesRecoveryTime(faults, durationS)).toBe(true);
      }
    }),
  );
});

it("the check of recovery time fails for faults that are deliberately five hours late", () => {
  const [{ faults }] = commonFaults(DAY_S, NETWORK);
  const late = faults.map((fault) => ({ ...fault, at: `${secondsOf(fault.at) + 5 * 3600} s` }));
  expect(leavesRecoveryTime(late, DAY_S)).toBe(false);
});

it("omits faults that do not fit the duration, and relay or gateway faults if there are no such nodes", () => {
  expect(commonFaults(2 * 3600, NETWORK)).toEqual([]);
  expect(commonFaults(3 * 3600, { ...NETWORK, hasRelays: false }).map(({ name }) => name)).toEqual(["jam"]);
  expect(commonFaults(DAY_S, NETWORK).map(({ name }) => name)).toEqual(["gateway", "jam", "relay"]);
  expect(commonFaults(DAY_S, { ...NETWORK, gateways: 0 }).map(({ name }) => name)).toEqual(["jam", "relay"]);
});

it("injects no fault during the warm-up", () => {
  const firstS = (warmupS: number) =>
    Math.min(
      ...commonFaults(86_400, { gateways: 1, hasRelays: true }, warmupS).flatMap(({ faults }) =>
        faults.map((fault) => Number.parseInt((fault as { at: string }).at, 10)),
      ),
    );
  expect(firstS(0)).toBeLessThan(7200);
  expect(firstS(7200)).toBeGreaterThanOrEqual(7200);
});
