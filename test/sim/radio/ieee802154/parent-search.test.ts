/** A sleepy leaf that loses its parent searches for it with back-off, as in OpenThread. */
import { expect, it } from "vitest";
import { ATTACH_ATTEMPT_US, ParentSearch } from "../../../../sim/radio/ieee802154/parent-search.ts";
import { runText } from "../../../support/scenarios.ts";

it("a leaf detaches after four consecutive losses, and doubles the pause between attach attempts up to 20 minutes", () => {
  const search = new ParentSearch(2);
  // `recordOutcome` returns whether a search starts or ends; `end` resets the leaf and returns whether it was searching.
  const miss = (times: number) => Array.from({ length: times }, () => search.recordOutcome(1, "lost"));
  expect(miss(3)).toEqual([false, false, false]);
  expect(search.end(1)).toBe(false);
  expect(miss(5)).toEqual([false, false, false, true, false]);
  expect([search.isSearching(0), search.isSearching(1)]).toEqual([false, true]);
  const pausesS = Array.from({ length: 16 }, () => {
    search.recordFailedAttempt(1);
    return search.pauseUs(1) / 1e6;
  });
  // The initial pause of 251 ms has already doubled once.
  expect(pausesS.slice(0, 3)).toEqual([0.502, 1.004, 2.008]);
  expect(pausesS.slice(-3)).toEqual([1200, 1200, 1200]);
  expect(search.end(1)).toBe(true);
  expect(search.isSearching(1)).toBe(false);
});

it("each attach attempt costs a leaf receive energy", () => {
  const scenario = (faults: string) => `
title: One leaf without its gateway
duration: 2 h
nodes: { count: 1, gateways: 1, mains: relays, placement: { kind: line, spacing: 10 m } }
radio: { kind: ieee802154, leaves: sleepy-leaf }
sensor: { kind: vibration, every: 10 min }
protocols: { deadband: { delta: 0 Hz } }
faults: ${faults}
`;
  const listenedJ = (faults: string) => {
    const { energyByStateJ } = runText(scenario(faults)).protocols.deadband!.metrics;
    return energyByStateJ.receive;
  };
  // 251 ms doubles to 20 min in 13 attempts; an nRF52840 listens at 6.53 mA and 3 V.
  const attemptJ = (ATTACH_ATTEMPT_US / 1e6) * 6.53e-3 * 3;
  const moreJ = listenedJ("[{ who: gateways, at: 10 min }]") - listenedJ("[]");
  expect(moreJ).toBeGreaterThan(13 * attemptJ);
  expect(moreJ).toBeLessThan(20 * attemptJ);
});
