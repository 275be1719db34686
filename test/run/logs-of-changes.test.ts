// Logs that have a row only on change, and the seams of a replayed log.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { sumOf } from "../../models/base/sums.ts";
import { loadScenario } from "../../src/index.ts";
import { run } from "../../src/run/run.ts";
import { assertProperty, checkProperty, reach } from "../support/properties.ts";

const folder = mkdtempSync(join(tmpdir(), "changes-"));
afterAll(() => rmSync(folder, { recursive: true }));

const STEP_S = 20;
const SITE = `
title: A log
warmup: 0 s
nodes: { count: 3, placement: { kind: grid, spacing: 3 m }, samplingPhase: aligned, bootSpread: 0 s }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
routing: known
reporting: { silence: off, crossings: filtered }
sensor: { kind: csv, file: log.csv, timestamp: time, value: a }
audience: { testAlarms: off }
protocols: { deadband: { delta: 0.5 } }
`;

/** @param rows each a step and its cells */
function load(rows, set: readonly string[] = []) {
  const timeOf = (step) => new Date(Date.UTC(2026, 2, 2) + step * STEP_S * 1000).toISOString();
  const lines = rows.map(([step, a, b = 0]) => `${timeOf(step)},${a},${b}`);
  writeFileSync(join(folder, "log.csv"), `time,a,b\n${lines.join("\n")}\n`);
  writeFileSync(join(folder, "site.yaml"), SITE);
  return loadScenario(join(folder, "site.yaml"), { set });
}

function metricsOf(rows, set: readonly string[]) {
  const { scenario, text } = load(rows, set);
  const { protocols } = run(scenario, text).result;
  return Object.fromEntries(Object.entries(protocols).map(([name, { metrics }]) => [name, metrics]));
}

const alarmsOf = ({ events, missedEvents, falseAlarms }) => ({ events, missedEvents, falseAlarms });

describe("one signal, logged periodically and on change", () => {
  const STEPS = 64;
  /** Levels that last for a few steps or for many. */
  const signal = fc
    .array(fc.tuple(fc.integer({ min: 1, max: 2 }), fc.constantFrom(1, 1, 2, 9, 14)), {
      minLength: STEPS,
      maxLength: STEPS,
    })
    .map((changes) => {
      let level = 0;
      const levels = changes.flatMap(([by, steps]) => {
        level = (level + by) % 3;
        return Array(steps).fill(level);
      });
      return levels.slice(0, STEPS + 1);
    });
  const cases = fc.record({
    a: signal,
    b: signal,
    alarm: fc.constantFrom(
      "{ above: 1.5, hysteresis: 0 }",
      "{ rate: { change: 2, within: 30 s } }",
      "{ rate: { change: 2, within: 30 s }, hysteresis: 1 }",
    ),
    parts: fc.constantFrom("[[0 s, 1280 s]]", "[[100 s, 500 s], [640 s, 1200 s]]"),
    jamAtS: fc.option(fc.integer({ min: 30, max: 600 }), { freq: 2 }),
  });

  const law = (betweenRows: string) =>
    fc.property(cases, ({ a, b, alarm, parts, jamAtS }) => {
      const polled = a.map((_, step) => [step, a[step], b[step]]);
      const changed = (values, step) => (step === STEPS || values[step] !== values[step - 1] ? values[step] : "");
      const changes = a
        .map((_, step) => [step, changed(a, step), changed(b, step)])
        .filter(([, ...cells]) => cells.join(""));
      const set = [
        "duration=960 s",
        `sensor.parts=${parts}`,
        `audience.alarm=${alarm}`,
        "audience.grace=20 s",
        "otherSensors=[{ name: b, value: b, deadband: 0.5, alarm: { above: 1.5, hysteresis: 0 } }]",
        jamAtS === null
          ? "protocols.send-all={}"
          : `faults=[{ kind: jammed, who: gateways, at: ${jamAtS} s, for: 200 s }]`,
      ];
      const periodic = metricsOf(polled, set);
      const onChange = metricsOf(changes, [...set, `sensor.betweenRows=${betweenRows}`]);
      reach("an alarm is lost", periodic.deadband.missedEvents > 0);
      reach("alarms without loss", jamAtS === null && periodic.deadband.events > 0);
      reach(
        "only the further column changes",
        changes.some(([, own]) => own === ""),
      );
      for (const name of Object.keys(periodic)) expect(alarmsOf(onChange[name])).toEqual(alarmsOf(periodic[name]));
      expect(onChange.deadband.nrmse).toBeCloseTo(periodic.deadband.nrmse, 9);
      // Without a filter, other frames are sent, and so draw other back-offs.
      if (jamAtS === null) expect(onChange["send-all"].nrmse).toBeCloseTo(periodic["send-all"].nrmse, 2);
    });

  it("gives the same alarms and errors, and with a deadband also under loss", () =>
    assertProperty(["an alarm is lost", "alarms without loss", "only the further column changes"], law("held"), {
      numRuns: 12,
      endOnFailure: true,
    }));

  it("does not if the pauses count as missing", async () => {
    const { errorInstance } = await checkProperty(law("missing"), { numRuns: 20, endOnFailure: true });
    expect(errorInstance).toMatchObject({ name: "AssertionError" });
  });
});

describe("a log without a period", () => {
  const DOOR = [0, 30, 31, 32, 33, 90, 91, 200, 201].map((step, row) => [step, row % 2]);

  it("is asked what lies between its rows, unless it is stored", () => {
    expect(() => load(DOOR)).toThrow(/betweenRows/);
    expect(metricsOf(DOOR, ["resolved=true"]).deadband.updates).toBeGreaterThan(0);
  });

  const loadIntervals = (intervals) => load(intervals.map((_, row) => [sumOf(intervals.slice(0, row)), row % 2]));

  it("is asked if its times are irregular, even without a long pause", () => {
    // Evenly spread from 0.1 to 2 steps, so that none is three times the typical one.
    const intervals = Array.from({ length: 150 }, (_, row) => 0.1 + 1.9 * ((row * 0.618) % 1));
    expect(() => loadIntervals(intervals)).toThrow(/betweenRows/);
  });

  it("differs from one with jitter, lost rows and two outages, which is not asked", () =>
    assertProperty(
      ["a lost row"],
      fc.property(fc.array(fc.constantFrom(0.9, 0.95, 1, 1, 1.05, 1.1, 2), { minLength: 150 }), (intervals) => {
        reach("a lost row", intervals.includes(2));
        expect(() => loadIntervals(intervals.with(20, 60).with(90, 70))).not.toThrow();
      }),
      { numRuns: 10 },
    ));

  it.each(["held", "missing"])("promises no interval if values are %s", (answer) => {
    const set = ["protocols.send-all={}", `sensor.betweenRows=${answer}`];
    expect(metricsOf(DOOR, set)["send-all"].falseDeathNotices).toBeNull();
  });

  it("differs from one with an outage, in which the node seems dead", () => {
    const rows = Array.from({ length: 60 }, (_, row) => [row < 40 ? row : row + 10, row % 2]);
    expect(
      metricsOf(rows, ["protocols.send-all={}", "nodes.count=1", "duration=1400 s"])["send-all"].falseDeathNotices,
    ).toBe(1);
  });
});

describe("a gap in one of several columns", () => {
  const RATE = "{ rate: { change: 5, within: 60 s }, hysteresis: 0 }";

  it("leaves that column the alarms that it has alone", () =>
    assertProperty(
      ["an alarm", "no alarm"],
      fc.property(
        fc.nat(40),
        fc.integer({ min: 8, max: 30 }),
        fc.boolean(),
        fc.boolean(),
        (from, length, leaks, isFirst) => {
          // A slow drift, which looks like a jump if the last reading before the gap is held.
          const cellAt = (step) =>
            step > from + 5 && step < from + 5 + length ? "" : step + (leaks && step > 90 ? 9 : 0);
          const rowsOf = (cellsAt) => Array.from({ length: 100 }, (_, step) => [step, ...cellsAt(step)]);
          const set = ["nodes.count=1", "duration=2000 s"];
          const alone = metricsOf(
            rowsOf((step) => [cellAt(step)]),
            [...set, `audience.alarm=${RATE}`],
          ).deadband;
          const other = `otherSensors=[{ name: b, value: b, deadband: 0.5${isFirst ? "" : `, alarm: ${RATE}`} }]`;
          const together = metricsOf(
            rowsOf((step) => (isFirst ? [cellAt(step), 1] : [1, cellAt(step)])),
            [...set, other, ...(isFirst ? [`audience.alarm=${RATE}`] : [])],
          ).deadband;
          reach(alone.events > 0 ? "an alarm" : "no alarm");
          expect([together.events, together.missedEvents]).toEqual([alone.events, alone.missedEvents]);
        },
      ),
      { numRuns: 20 },
    ));
});

describe("the seam of a log", () => {
  /** A meter's total, which rises by 1 in each step, and once by `leak`. */
  const meter = (leak = 1) => Array.from({ length: 80 }, (_, step) => [step, step + (step >= 30 ? leak - 1 : 0)]);
  const RATE = "{ rate: { change: 10, within: 60 s } }";

  it.each([
    ["where it wraps", []],
    ["between its parts", ["sensor.parts=[[0 s, 400 s], [1000 s, 1600 s]]"]],
  ])("raises no alarm and adds no error %s", (_, set) => {
    const { deadband } = metricsOf(meter(), [`audience.alarm=${RATE}`, ...set]);
    expect(alarmsOf(deadband)).toEqual({ events: 0, missedEvents: 0, falseAlarms: 0 });
    // An error of 1 lasts some milliseconds in each step of 20 s. The jump would add about 0.1.
    expect(deadband.rmse).toBeLessThan(0.025);
  });

  it("leaves each node the log's own alarm, in a further column too", () => {
    const rows = meter(12).map(([step, total]) => [step, step % 2, total]);
    const { deadband } = metricsOf(rows, [`otherSensors=[{ name: b, value: b, deadband: 0.5, alarm: ${RATE} }]`]);
    expect(alarmsOf(deadband)).toEqual({ events: 3, missedEvents: 0, falseAlarms: 0 });
  });

  it("does not hide the error of a subscriber that hears nothing across it", () => {
    const set = ["nodes.count=2", "duration=1600 s", "faults=[{ kind: jammed, who: gateways, at: 610 s, for: 400 s }]"];
    // Both nodes' estimates fall behind by 1 to 20, each for 20 s of 1,600 s.
    expect(metricsOf(meter(), set).deadband.rmse).toBeCloseTo(Math.sqrt((20 * 21 * 41) / 6 / 80), 0);
  });
});

describe("the alarms of a log", () => {
  const LEVEL = "audience.alarm={ above: 0.5, hysteresis: 0 }";
  const levels = (count, isOn) => Array.from({ length: count }, (_, step) => [step, Number(isOn(step))]);
  const resultOf = (rows, set) => {
    const { scenario, text } = load(rows, set);
    return run(scenario, text).result;
  };

  it("count once at each node if they begin in the log, whatever its boot, phase and offset", () =>
    assertProperty(
      ["on at the start", "cut by an offset", "on in the last row only"],
      fc.property(fc.array(fc.boolean(), { minLength: 8, maxLength: 8 }), fc.nat(999), (states, seed) => {
        // The second node begins at row 12 or 13.
        const isOn = (step) => states[Math.floor((step + (seed % 3)) / 3) % 8];
        const rows = levels(24, (step) => (step === 23 ? !isOn(22) : isOn(step)));
        const starts = rows.filter(([step, value]) => value === 1 && rows[step - 1]?.[1] === 0).length;
        reach("on at the start", isOn(0));
        reach("cut by an offset", isOn(11) && isOn(13));
        reach("on in the last row only", !isOn(22));
        const site = ["nodes.count=2", "nodes.bootSpread=60 s", "nodes.samplingPhase=random", `seed=${seed}`];
        const { deadband } = metricsOf(rows, [LEVEL, ...site]);
        expect(alarmsOf(deadband)).toEqual({ events: 2 * starts, missedEvents: 0, falseAlarms: 0 });
      }),
      { numRuns: 20 },
    ));

  it("do not flicker where a meter's rate stays at its limit", () => {
    // For a while, the window has ten or eleven of its steps by turns.
    const steps = [0, 60, ...Array.from({ length: 30 }, (_, row) => 120 + 2 * row), 300];
    const rows = steps.map((step, row) => [step, row]);
    const eventsWith = (hysteresis) =>
      metricsOf(rows, [
        "nodes.count=1",
        "sensor.betweenRows=held",
        `audience.alarm={ rate: { change: 11, within: 420 s }${hysteresis} }`,
      ]).deadband.events;
    expect([eventsWith(""), eventsWith(", hysteresis: 0")]).toEqual([1, 20]);
    expect(() => eventsWith(", hysteresis: 11")).toThrow(/hysteresis/);
  });

  it.each([
    ["never", () => false, []],
    ["under-way", (step) => step < 5, []],
    ["warm-up", (step) => step === 2, ["warmup=100 s", "nodes.count=1"]],
    [undefined, (step) => step === 2, []],
  ])("get a warning if none is tested: %s", (reason, isOn, set) => {
    const { diagnostics } = resultOf(levels(30, isOn), [LEVEL, ...set]);
    expect(diagnostics.find(({ code }) => code === "no-alarm-tested")?.values.reason).toBe(reason);
  });

  it.each([
    ["a reading", levels(40, (step) => step === 30), [true, true]],
    ["the seam", levels(40, (step) => step >= 30), [false, false]],
    ["a gap", levels(40, (step) => step === 5).toSpliced(6, 6), [false, false]],
  ])("have a clearing delay only if a reading ends them: %s", (_, rows, areMeasured) => {
    const { alarms } = resultOf(rows, [LEVEL, "nodes.count=2", "duration=800 s"]).protocols.deadband;
    expect(alarms.map(({ staleS }) => staleS !== null)).toEqual(areMeasured);
  });
});

describe("the end of a log", () => {
  it("is no false death", () => {
    const rows = Array.from({ length: 20 }, (_, step) => [step, step % 2]);
    expect(metricsOf(rows, ["protocols.send-all={}", "duration=1 h"])["send-all"].falseDeathNotices).toBe(0);
  });

  it("adds no error to several packed quantities where it wraps", () => {
    const rows = Array.from({ length: 80 }, (_, step) => [step, step, 80 - step]);
    const quantities = "[{ name: a, range: [0, 80] }, { name: b, range: [0, 80] }]";
    const errorOf = (count) =>
      metricsOf(rows, [
        `sensor={ kind: quantities, file: ${JSON.stringify(join(folder, "log.csv"))}, timestamp: time, quantities: ${quantities} }`,
        "protocols={ send-all: {} }",
        `nodes.count=${count}`,
        "duration=1600 s",
      ])["send-all"].nrmse;
    // The jump would multiply it by about six.
    expect(errorOf(2)).toBeLessThan(1.5 * errorOf(1));
  });
});
