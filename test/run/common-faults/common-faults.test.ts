// The common faults are a standard set for any scenario: a gateway outage, jamming and the loss of a relay.
import fc from "fast-check";
import { expect, it } from "vitest";
import { commonFaults } from "../../../src/run/common-faults/common-faults.ts";

const NETWORK = { gateways: 1, hasRelays: true };
const secondsOf = (text) => Number(text.replace(" s", ""));

/** Whether each fault ends before the next starts, and the last fault ends at least two hours before the run does. */
function isApart(faults, durationS) {
  const times = [...new Set(faults.map(({ at, for: lasts = "0 s" }) => `${secondsOf(at)} ${secondsOf(lasts)}`))].map(
    (one) => one.split(" ").map(Number),
  );
  return times.every(([at, lasts], i) => at >= 0 && at + lasts <= (times[i + 1]?.[0] ?? durationS - 7200));
}

it("leaves time to recover after each fault, for any run duration", () => {
  fc.assert(
    fc.property(fc.integer({ min: 60, max: 400 * 86_400 }), fc.boolean(), (durationS, hasRelays) => {
      for (const { faults, occurrences: strikes } of commonFaults(durationS, { gateways: 1, hasRelays })) {
        expect(new Set(faults.map(({ at }) => at)).size).toBe(strikes);
        expect(isApart(faults, durationS)).toBe(true);
      }
    }),
  );
  const [{ faults }] = commonFaults(86_400, NETWORK);
  // Broken twin: the same faults five hours later fail the check.
  const late = faults.map((fault) => ({ ...fault, at: `${secondsOf(fault.at) + 5 * 3600} s` }));
  expect(isApart(late, 86_400)).toBe(false);
});

it("omits faults that do not fit the duration, and relay or gateway faults if there are no such nodes", () => {
  expect(commonFaults(7200, NETWORK)).toEqual([]);
  expect(commonFaults(3 * 3600, { ...NETWORK, hasRelays: false }).map(({ name }) => name)).toEqual(["jam"]);
  expect(commonFaults(86_400, NETWORK).map(({ name }) => name)).toEqual(["gateway", "jam", "relay"]);
  expect(commonFaults(86_400, { ...NETWORK, gateways: 0 }).map(({ name }) => name)).toEqual(["jam", "relay"]);
});
