/** The metrics and warnings of a solar node charge a fault and an empty battery each with its own time. */
import { expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

const SITE = `
duration: 2 d
nodes: { count: 1, placement: { kind: line, spacing: 10 m } }
radio: { kind: ieee802154, listening: always-on }
battery: { kind: linear, capacity: 2000 mAh, solar: { panel: 5 W, latitude: 0, clearness: 50 % } }
sensor: { kind: vibration, every: 1 min }
protocols: { send-all: }
`;
const SMALL = "battery.capacity=20 mAh";
const faultAt = (at: string, lasts = ", for: 12 h") => `faults=[{ who: node-1, at: ${at}${lasts} }]`;

function outcomeOf(...overrides: string[]) {
  const { diagnostics, protocols } = runText(SITE, overrides);
  return { ...protocols["send-all"].metrics, warning: diagnostics.find(({ code }) => code === "solar-outage") };
}

it("a fault is no lack of sunshine", () => {
  expect(outcomeOf(faultAt("10 h"))).toMatchObject({ downS: 0, warning: undefined });
});

it("a fault that begins during a solar outage takes its samples, and leaves the solar downtime as it is", () => {
  const [plain, failed] = [outcomeOf(SMALL), outcomeOf(SMALL, faultAt("4 h"))];
  expect(failed.samples).toBe(failed.transmissions);
  expect(plain.samples - failed.samples).toBeGreaterThan(500);
  expect(failed.downS / plain.downS).toBeCloseTo(1, 3);
  expect(failed.warning.values.downShare).toBeCloseTo(failed.downS / (2 * 86_400), 3);
});

it("a node that is destroyed during a solar outage has died", () => {
  const { deaths, samples, transmissions, downS, lifeDays } = outcomeOf(SMALL, faultAt("4 h", ""));
  expect([deaths, samples]).toEqual([1, transmissions]);
  // The lifetime counts from the boot, which lies in the first minute.
  expect(Math.abs(4 * 3600 - lifeDays.firstDead * 86_400 - downS)).toBeLessThan(60);
});

it("a fault that delays the first boot takes its samples", () => {
  const { samples, transmissions } = outcomeOf(faultAt("0 s"));
  expect([samples, transmissions]).toEqual([36 * 60, 36 * 60]);
});

it("the warning's share is that of the measured time", () => {
  const { downS, warning } = outcomeOf(SMALL, "warmup=12 h");
  expect(warning.values.downShare).toBeCloseTo(downS / (36 * 3600), 9);
});

it("the recovery time is the same whether the run ends by day or by night", () => {
  const [byDay, byNight] = ["36 h", "48 h"].map(
    (duration) => outcomeOf(SMALL, faultAt("10 h", ", for: 1 min"), `duration=${duration}`).recoveryS,
  );
  expect(byDay).toBeGreaterThan(0);
  expect(byNight).toBe(byDay);
});
