// What reads the steady run of a scenario with a fault at a fixed time, and what still reads the run with the fault.
import { describe, expect, it } from "vitest";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { runAnswer } from "../../../src/features/answer/index.ts";
import { run, runStepwise } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { registerCustomKind } from "../../../src/scenario/custom-kinds.ts";
import { codesOf } from "../../support/diagnostics.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const TEXT = `duration: 3 h
warmup: 1 h
nodes: { count: 4, placement: { kind: grid, spacing: 10 m }, groups: [{ name: last, who: [node-4] }] }
radio: { kind: ieee802154, listening: sleepy-leaf }
battery: cr2032
sensor: { kind: vibration, every: 5 min }
protocols: { p: { kind: mqtt-sn } }`;
const outage = (at = "90 min", lasts = "30 min") => `faults=[{ who: gateways, at: ${at}, for: ${lasts} }]`;
const noFiles = () => "";

function simulate(set = [], options = {}) {
  const { result, tables } = run(scenarioOf(TEXT, set), noFiles, { tables: true, ...options });
  const { metrics, firstBattery } = result.protocols.p;
  return { ...metrics, firstBattery, result, nodes: tables.nodes, codes: codesOf(result.diagnostics) };
}
const sound = simulate();
const faulted = simulate([outage()]);

describe("after one outage", () => {
  it("every current is that of the run without it", () => {
    const currents = ({ meanCurrentA, highestCurrentA, nodes, firstBattery }) =>
      [meanCurrentA, highestCurrentA, ...nodes.meanCurrentA, firstBattery.drainJ.receive].map((value) =>
        value.toPrecision(6),
      );
    expect(currents(faulted)).toEqual(currents(sound));
  });

  it("every lifetime loses only the outage's charge", () => {
    const lives = ({ lifeDays, lifeAtWorstDays, groups: { last }, nodes }) => [
      ...[lifeDays, lifeAtWorstDays, last.lifeDays, last.lifeAtWorstDays].map(({ firstDead }) => firstDead),
      nodes.lifeDays[nodes.node.indexOf("node-1")],
    ];
    for (const [i, days] of lives(faulted).entries()) {
      expect(days).toBeLessThan(lives(sound)[i]);
      expect(days).toBeGreaterThan(0.99 * lives(sound)[i]);
    }
  });

  it("PDR and energy describe the run with it, and the footnote says so", () => {
    expect(faulted.deliveryRatio).toBeLessThan(0.9 * sound.deliveryRatio);
    expect(faulted.energyJ).toBeGreaterThan(1.5 * sound.energyJ);
    const { text } = faulted.result.diagnostics.find(({ code }) => code === "faults-counted-once");
    const notesOf = ({ result }) => runAnswer(result).tables.flatMap(({ notes }) => notes);
    expect([faulted, sound].map((figures) => notesOf(figures).includes(text))).toEqual([true, false]);
  });

  it("a solar node lasts as long at any duration", () => {
    const solar =
      "battery={ kind: linear, capacity: 2 mAh, solar: { panel: 0.00001 W, latitude: 52, clearness: 0.5 } }";
    const days = (...set) => simulate([solar, ...set]).lifeDays.firstDead;
    expect(days(outage(), "duration=9 h") / days(outage())).toBeCloseTo(1, 1);
    expect(days(outage()) / days()).toBeCloseTo(1, 1);
  });

  it("a fork's sensor reaches the steady run", () => {
    const filtered = ["protocols.p.delta=5 Hz"];
    const noisy = (set) => [{ atUs: 1800e6, scenario: scenarioOf(TEXT, [...set, "sensor.noise=20 Hz"]) }];
    const currentOf = (set) => simulate(set, { forks: noisy(set) }).meanCurrentA;
    expect(currentOf([...filtered, outage()])).toBe(currentOf(filtered));
    expect(currentOf(filtered)).toBeGreaterThan(simulate(filtered).meanCurrentA);
  });

  it("the progress covers both runs", () => {
    const shares = Array.from(runStepwise(scenarioOf(TEXT, [outage()]), noFiles), ({ done }) => done);
    expect(shares).toEqual(shares.toSorted((a, b) => a - b));
    expect(shares.filter((done) => done > 0.5 && done < 1).length).toBeGreaterThan(10);
  });
});

it("a fault that outlasts the run costs its whole length, and can empty the batteries", () => {
  const days = (lasts) => simulate([outage("90 min", lasts)]).lifeDays.firstDead;
  const permanentDays = simulate(["faults=[{ who: gateways, at: 90 min }]"]).lifeDays.firstDead;
  expect(days("3000 d") / permanentDays).toBeCloseTo(1, 3);
  // Half of the charge is then left, less the self-discharge.
  const halfDays = Math.round(permanentDays / 2);
  expect(days(`${halfDays} d`) / (halfDays + sound.lifeDays.firstDead / 2)).toBeCloseTo(1, 1);
});

it.each([
  ["no fault", "[]", 0],
  ["a random fault", "[{ who: gateways, every: 10 min, for: 1 min }]", 0],
  ["a fault that holds from the start to the end", "[{ kind: jammed, share: 10 %, at: 0 s }]", 0],
  ["a fault after the run", "[{ who: gateways, at: 4 h }]", 0],
  ["two outages", "[{ who: gateways, at: 1 h, for: 1 min }, { who: node-1, at: 2 h, for: 1 min }]", 1],
  ["a lost node", "[{ who: node-1, at: 2 h }]", 1],
  ["an outage that outlasts the run", "[{ who: gateways, at: 2 h, for: 1 d }]", 2],
])("the number of steady runs fits %s", (_, faults, runs) => {
  expect(build(scenarioOf(TEXT, [`faults=${faults}`]), noFiles).steady ?? []).toHaveLength(runs);
});

it("warns of a random fault only if it has struck and is rarer than the measured time", () => {
  const codesWith = (every, seed) =>
    simulate([`faults=[{ who: gateways, every: ${every}, for: 1 min }]`, `seed=${seed}`]).codes;
  const rare = [1, 2, 3, 4, 5, 6].map((seed) => codesWith("4 h", seed));
  const warns = rare.map((codes) => codes.includes("faults-recur"));
  expect(warns).toEqual(rare.map((codes) => !codes.includes("fault-not-drawn")));
  expect(new Set(warns).size).toBe(2);
  expect(codesWith("20 min", 1)).not.toContain("faults-recur");
});

it("warns if a module never recovers its current after a fault", () => {
  const model = defineProtocol({
    summary: "Sends every second after a late boot.",
    node: (host) => ({
      start: () => void (host.clockUs() > Date.UTC(2026, 0, 1, 1) * 1000 && host.setTimer(0, 1e6)),
      onTimer: () => {
        host.sendDatagram(new Uint8Array(20));
        host.setTimer(0, 1e6);
      },
    }),
  });
  const kind = registerCustomKind({ name: "restless", model });
  const reboot = "faults=[{ who: node-1, at: 90 min, for: 1 min }]";
  expect(simulate([reboot, `protocols.p.kind=${kind}`]).codes).toContain("fault-unsettled");
  expect(simulate([reboot]).codes).not.toContain("fault-unsettled");
});
