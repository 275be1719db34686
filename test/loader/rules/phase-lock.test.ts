/** The rounds of phase locking follow a long check interval. */
import { expect, it } from "vitest";
import { derivedScenarioOf, runDerived } from "../../support/scenarios.ts";

const LINE = `
duration: 6 h
warmup: 3 h
nodes: { count: 8, placement: { kind: line, spacing: 40 m } }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 60 s, phase: steered, afterCorruptCopy: listen } }
channel: { environment: ideal }
battery: cr2032
traffic: { kind: periodic, every: 1 h, size: 10 B }
protocols:
  p: { kind: send-all, route: flood, ttl: 8, phase: {} }`;

it.each([
  [[], "2.5 min", "10 min"],
  [["radio.listening.interval=2 s"], "5 s", "2 min"],
  [["radio.listening.interval=4 s"], "10 s", "2 min"],
  [["radio.listening=always-on"], "5 s", "2 min"],
  [["protocols.p.radio.listening.interval=30 s"], "75 s", "5 min"],
  [["protocols.p.phase.search=5 s"], "5 s", "10 min"],
  [["protocols.p={ kind: por }"], "2.5 min", "10 min"],
])("with %j, searches every %s and sends a beacon every %s", (set, search, beacon) => {
  const { p } = derivedScenarioOf(LINE, set).readable.protocols;
  expect(p.phase ?? p).toMatchObject({ search, beacon });
});

it("lengthens the defaults of a preset too, and leaves those of the next scenario alone", () => {
  const set = [
    "traffic=null",
    "sensor=vibration",
    "encoder={ kind: level-hdc, range: [20, 80] }",
    "protocols.p={ kind: resonance-por, threshold: 0.3 }",
  ];
  const searchUs = (...more) => derivedScenarioOf(LINE, [...set, ...more]).settings.protocols.p.phase.search;
  expect([searchUs(), searchUs("radio.listening.interval=1 s")]).toEqual([150e6, 5e6]);
});

it("locks with them, and warns of the written values with which a node lasts a fraction as long", () => {
  const [usual, hasty] = [[], ["protocols.p.phase={ search: 5 s, beacon: 2 min }"]].map((set) => runDerived(LINE, set));
  const warned = ({ diagnostics }) => diagnostics.filter(({ code }) => code === "beacons-too-often");
  expect(usual.protocols.p.metrics.lockedShare).toBe(1);
  expect(warned(usual)).toEqual([]);
  expect(warned(hasty).map(({ values }) => values.suggestedS)).toEqual([150, 600]);
  expect(usual.protocols.p.metrics.lifeDays.firstDead).toBeGreaterThan(
    5 * hasty.protocols.p.metrics.lifeDays.firstDead,
  );
});
