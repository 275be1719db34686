// The limits of a clock's corrections. The pair's outcomes are those of Contiki-NG 9f80681d3 with the same settings.
import { afterEach, describe, expect, it, vi } from "vitest";
import { SLOT_US, SlotClock } from "../../../../../sim/radio/ieee802154/modes/tsch/slot-clock.ts";
import { runText } from "../../../../support/scenarios.ts";

const PAIR = `title: A node joins with a window of 1 ms
duration: 40 min
warmup: 0 s
nodes: { count: 1, clockDrift: 0 ppm, placement: { kind: line, spacing: 5 m } }
radio:
  kind: ieee802154
  listening:
    kind: tsch
    start: cold
    receiveWindow: 1 ms
    beaconInterval: 1 min
    keepAlive: 2 min
    schedule: { beaconSlotframe: 6397, unicastSlotframe: 223, broadcastSlotframe: 2459, rootRule: true }
routing: known
traffic: { kind: periodic, every: 2 min, size: 8 B }
protocols: { p: { kind: send-all, route: tree } }
`;

function syncLosses(ppm: number, ...set: string[]) {
  const fault = `faults=[{ kind: clock, who: [node-1], at: 0 s, for: 40 min, drift: ${ppm} ppm, recovery: ignored }]`;
  return runText(PAIR, [fault, ...set]).protocols.p.metrics.tschSyncLosses;
}

afterEach(() => vi.restoreAllMocks());

describe("a node that learns its drift", () => {
  const AFTER_12_S = "radio.listening.firstKeepAlive=12 s";

  it.each([1, -1])("stays at 28 ppm, and keeps leaving at 37 ppm, with the sign %d", (sign) => {
    expect(syncLosses(28 * sign, AFTER_12_S)).toBe(0);
    expect(syncLosses(37 * sign, AFTER_12_S)).toBeGreaterThan(1);
  });

  it("stays at 37 ppm with a first keep-alive of 5 s", () => {
    expect(syncLosses(37, "radio.listening.firstKeepAlive=5 s")).toBe(0);
  });

  it("stays with the default first keep-alive, if both clocks are within their tolerance", () => {
    const leavers = (...set: string[]) =>
      [..."abcdefgh"].filter((seed) => syncLosses(0, "nodes.clockDrift=100 ppm", `seed=${seed}`, ...set) > 0);
    expect(leavers()).toEqual([]);
    expect(leavers(AFTER_12_S)).not.toEqual([]);
  });
});

it("a new time source's first correction moves the clock and discards its drift, and the second measures it", () => {
  const clock = new SlotClock();
  const slotUsAt = (asn: number) => (clock.startUs(asn + 1000) - clock.startUs(asn)) / 1000;
  clock.set(0, 0, SLOT_US + 1);
  clock.changeSource();
  expect([clock.hasLearnedDrift, slotUsAt(0)]).toEqual([false, SLOT_US + 1]);
  clock.correct(1000, 200);
  expect([clock.startUs(1000), slotUsAt(1000)]).toEqual([1000 * (SLOT_US + 1) + 200, SLOT_US]);
  clock.correct(2000, 200);
  expect(slotUsAt(2000)).toBeCloseTo(SLOT_US + 0.2, 6);
});

it("a node that turns from another neighbour to its parent learns its drift again", () => {
  const changes = vi.spyOn(SlotClock.prototype, "changeSource");
  const crowd = ["nodes.count=8", "nodes.placement.spacing=1 m"];
  syncLosses(0, ...crowd, "radio.listening.start=warm");
  expect(changes).not.toHaveBeenCalled();
  syncLosses(0, ...crowd);
  expect(changes).toHaveBeenCalled();
});
