/** A sleepy leaf that loses its parent searches for it with back-off, as in OpenThread. */
import { expect, it } from "vitest";
import { ATTACH_ATTEMPT_US, ParentSearch } from "../../../../sim/radio/ieee802154/parent-search.ts";
import { runText } from "../../../support/scenarios.ts";

const [OTHER_LEAF, LEAF] = [0, 1];

/** Records lost frames of the leaf. Returns, for each, whether it started a search. */
const loseFrames = (search: ParentSearch, count: number) =>
  Array.from({ length: count }, () => search.recordOutcome(LEAF, "lost"));

it("a leaf detaches after four consecutive losses", () => {
  const search = new ParentSearch(2);
  expect(loseFrames(search, 3)).toEqual([false, false, false]);
  // `end` resets the leaf's count of losses.
  const wasSearching = search.end(LEAF);
  expect(wasSearching).toBe(false);
  expect(loseFrames(search, 5)).toEqual([false, false, false, true, false]);
  expect(search.isSearching(LEAF)).toBe(true);
  expect(search.isSearching(OTHER_LEAF)).toBe(false);
});

it("a detached leaf doubles the pause between attach attempts up to 20 minutes, until its search ends", () => {
  const search = new ParentSearch(2);
  loseFrames(search, 5);
  const pausesS = Array.from({ length: 16 }, () => {
    search.recordFailedAttempt(LEAF);
    return search.pauseUs(LEAF) / 1e6;
  });
  // The initial pause of 251 ms has already doubled once.
  expect(pausesS.slice(0, 3)).toEqual([0.502, 1.004, 2.008]);
  expect(pausesS.slice(-3)).toEqual([1200, 1200, 1200]);
  const wasSearching = search.end(LEAF);
  expect(wasSearching).toBe(true);
  expect(search.isSearching(LEAF)).toBe(false);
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
