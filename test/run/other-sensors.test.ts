// Nodes that measure several quantities.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { JointSamples } from "../../models/base/joint-samples.ts";
import { draftForLog } from "../../src/addons/advise/draft/index.ts";
import { loadScenario } from "../../src/index.ts";
import { run } from "../../src/run/run.ts";
import { build } from "../../src/run/setup/build.ts";
import { derivedScenarioOf, runDerived } from "../support/scenarios.ts";

const SITE = `
title: A greenhouse
duration: 3 h
warmup: 0 s
nodes: { count: 2, placement: { kind: grid, spacing: 8 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: episodes, every: 1 min, baseline: 10 °C, noise: 0.2 °C, episode: { every: 40 min, lasts: 20 min, rise: 10 min, magnitude: [9 °C, 12 °C], direction: down } }
reporting: { crossings: sent }
compare: { deadband: 0.5 °C, only: [mqtt, mqtt-deadband, mqtt-sn, resonance] }
`;
const FROST = "audience.alarm={ below: 2 °C }";
const HUMIDITY =
  "name: humidity, baseline: 70 %, noise: 0.3 %, deadband: 3 %, episode: { every: 30 min, lasts: 20 min, rise: 10 min, magnitude: [20 %, 25 %] }";
const WET = `${HUMIDITY}, alarm: { above: 85 % }`;
const constant = (name: string) =>
  `name: ${name}, baseline: 7, noise: 0, deadband: 1, episode: { every: 1 h, lasts: 1 min, magnitude: [0, 0] }`;
const others = (...entries: string[]) => `otherSensors=[${entries.map((entry) => `{ ${entry} }`)}]`;
const outputOf = (set: readonly string[]) => run(derivedScenarioOf(SITE, set), () => "", { tables: true });
const rowsOf = (table) =>
  table.node.map((_, row) => Object.fromEntries(Object.entries(table).map(([key, column]) => [key, column[row]])));

describe("the table of samples", () => {
  const joint = () =>
    new JointSamples(["a", "b", "c", "d", "e"].map((name) => ({ name, unit: "", range: [0, 1], deadband: 1 })));
  const samples = fc.array(fc.array(fc.double({ noNaN: true }), { minLength: 5, maxLength: 5 }), { minLength: 1 });

  it("returns exact readings, by codes that do not depend on the order of use", () => {
    fc.assert(
      fc.property(samples, (all) => {
        const [forwards, backwards] = [joint(), joint()];
        const codes = all.map((readings) => forwards.numberOf(readings));
        expect(all.toReversed().map((readings) => backwards.numberOf(readings))).toEqual(codes.toReversed());
        expect(codes.every(Number.isSafeInteger)).toBe(true);
        expect(codes.map((code) => [...forwards.readingsOf(code)])).toEqual(all.map((own) => own.map((x) => x + 0)));
      }),
    );
  });

  it("keeps its readings as it grows, and has none for other numbers", () => {
    const table = joint();
    const codes = Array.from({ length: 20_000 }, (_, i) => table.numberOf([1, 2, 3, 4, i]));
    expect(codes.map((code) => table.readingOf(code, 4))).toEqual([...codes.keys()]);
    for (const stray of [Number.NaN, -1, 0.5, 20.25, 1e9]) expect(table.readingOf(stray, 0), `${stray}`).toBeNaN();
  });
});

describe("a further quantity", () => {
  it("that is constant changes no update of a deadband, and costs its bytes", () => {
    fc.assert(
      fc.property(fc.nat(1000), fc.integer({ min: 1, max: 6 }), fc.constantFrom(0, 0.5), (seed, count, smoothing) => {
        const set = [
          FROST,
          `seed=${seed}`,
          "compare.only=[mqtt-sn]",
          `protocols.mqtt-sn.filter.smoothing=${smoothing}`,
        ];
        const constants = others(...Array.from({ length: count }, (_, i) => constant(`c${i}`)));
        const [alone, beside] = [set, [...set, constants]].map(
          (own) => runDerived(SITE, own).protocols["mqtt-sn"].metrics,
        );
        expect(alone.updates).toBeGreaterThan(20);
        for (const metric of ["updates", "transmissions", "events", "missedEvents"])
          expect(beside[metric], metric).toBe(alone[metric]);
        expect(beside.bytesByPurpose.payloads - alone.bytesByPurpose.payloads).toBe(4 * count * alone.transmissions);
      }),
      { numRuns: 8 },
    );
  });

  it("has the error that a count from the run's tables gives, as the first has", () => {
    const { result, tables } = outputOf([FROST, others(WET, constant("level")), "duration=2 h"]);
    const [truth, beliefs] = [tables.truth, tables.beliefs].map(rowsOf);
    for (const [protocol, { metrics }] of Object.entries(result.protocols))
      for (const [quantity, error] of [["", metrics.rmse], ...Object.entries(metrics.otherRmse!)]) {
        let squares = 0;
        let seconds = 0;
        for (const node of ["node-1", "node-2"]) {
          const isOwn = (row) =>
            row.node === node && row.quantity === quantity && (row.protocol ?? protocol) === protocol;
          const lines = [truth, beliefs].map((rows) => rows.filter(isOwn));
          const times = [...lines.flat().map(({ atS }) => atS), result.durationS].sort((a, b) => a - b);
          for (const [i, atS] of times.slice(0, -1).entries()) {
            const [real, held] = lines.map((rows) => rows.findLast((row) => row.atS <= atS)?.value);
            if (held === undefined) continue;
            squares += (real - held) ** 2 * (times[i + 1] - atS);
            seconds += times[i + 1] - atS;
          }
        }
        expect(error, `${protocol} ${quantity}`).toBeCloseTo(Math.sqrt(squares / seconds), 6);
      }
  });

  it("stays within its own deadband in every filtered row, whatever the first filter", () => {
    const { tables } = outputOf([others(HUMIDITY), "compare.deadband=8 °C", "reporting={}"]);
    const [truth, beliefs] = [tables.truth, tables.beliefs].map((table) =>
      rowsOf(table).filter(({ node, quantity }) => node === "node-1" && quantity === "humidity"),
    );
    for (const protocol of ["mqtt-deadband", "mqtt-sn", "resonance"]) {
      const held = (atS) => beliefs.findLast((row) => row.protocol === protocol && row.atS <= atS + 1)?.value;
      const errors = truth.slice(2).map(({ atS, value }) => Math.abs(value - held(atS)));
      // Resonance rounds to steps of at most 1.2 %.
      expect(Math.max(...errors), protocol).toBeLessThanOrEqual(protocol === "resonance" ? 3.6 : 3);
      expect(Math.max(...errors), protocol).toBeGreaterThan(2);
    }
  });

  it("adds its own draw", () => {
    const currentOf = (more: string) =>
      runDerived(SITE, [others(HUMIDITY + more), "compare.only=[mqtt-sn]", "reporting={}"]).protocols["mqtt-sn"].metrics
        .meanCurrentA;
    expect(currentOf(", draws: [1 mA]") - currentOf("")).toBeCloseTo(1e-3, 5);
  });
});

describe("the alarms of several quantities", () => {
  const eventsOf = (...set: string[]) =>
    Object.values(runDerived(SITE, set).protocols).map(({ metrics }) => [metrics.events, metrics.missedEvents]);

  it("are counted together, and none is missed where crossings are sent", () => {
    const [frost, wet] = [eventsOf(FROST, others(HUMIDITY)), eventsOf(others(WET))];
    expect(Math.min(frost[0][0], wet[0][0])).toBeGreaterThan(1);
    expect(eventsOf(FROST, others(WET))).toEqual(frost.map(([events], row) => [events + wet[row][0], 0]));
  });

  it("are missed where a wide deadband withholds them", () => {
    const wide = [others(WET.replace("deadband: 3 %", "deadband: 30 %")), "compare.deadband=15 °C"];
    const [plain, ...filtered] = eventsOf(...wide, "reporting.crossings=filtered", "reporting.silence=off");
    expect(filtered).toEqual(filtered.map(() => [plain[0], plain[0]]));
    expect(eventsOf(...wide)).toEqual([plain, ...filtered].map(() => [plain[0], 0]));
  });

  it("are tested one quantity at a time", () => {
    const set = [FROST, others(constant("level"), WET), "verdict.require=[alarm delay <= 5 min]"];
    const { testedNodes } = build(derivedScenarioOf(SITE, [...set, "compare.only=[mqtt-sn]"]), () => "");
    const tested = testedNodes!.map(([node]) => [node.sensor, ...node.otherSensors!].map((own) => "tests" in own!));
    expect(tested).toEqual([
      [true, false, false],
      [false, false, true],
    ]);
  });

  it("name the quantity of the slowest", () => {
    const { diagnostics } = runDerived(SITE, [others(WET), "compare.only=[mqtt-sn]"]);
    expect(diagnostics.find(({ code }) => code === "slowest-alarm")!.values).toMatchObject({ quantity: "humidity" });
  });
});

describe("a scenario with other sensors", () => {
  it.each([
    ["commands", ["traffic={ kind: poisson, every: 5 min, size: 12 B, from: gateways, to: random }"]],
    [
      "a group's own sensor",
      [
        "nodes.groups=[{ who: [node-2], sensor: { kind: episodes, every: 2 min, baseline: 9 °C, noise: 0.1 °C, episode: { every: 1 h, lasts: 5 min, magnitude: [8 °C, 9 °C] } } }]",
      ],
    ],
    [
      "restarts and a stuck sensor",
      ["faults=[{ who: node-1, at: 1 h, for: 1 min }, { kind: sensor-stuck, who: node-2, at: 90 min, for: 5 min }]"],
    ],
    ["a rate limit and batches", ["reporting.apart=3 min", "protocols.mqtt.batch=5 min"]],
    ["all nodes subscribing", ["audience.who=all"]],
    ["the full stack", ["compare.only=[resonance-full]"]],
    [
      "other rows",
      ["protocols={ coap: { delta: 1 °C }, deadband: {}, bare: { kind: mqtt-deadband, payload: value, delta: 1 °C } }"],
    ],
    ["LoRaWAN", ["radio={ kind: lora, preset: DR5 }"]],
  ])("keeps the invariants, and each error small, with %s", (_, set) => {
    const { protocols } = runDerived(SITE, [FROST, others(WET), "warmup=30 min", ...set], { isChecked: true });
    for (const [row, { metrics, violations }] of Object.entries(protocols)) {
      expect([row, violations]).toEqual([row, []]);
      expect(metrics.otherRmse!.humidity, row).toBeLessThan(3);
    }
  });

  it.each([
    [[others(WET, WET)], "otherSensors.1.name"],
    [[others(WET.replace("85 %", "85 °C"))], "otherSensors.0.alarm.above"],
    [[others(WET.replace("deadband: 3 %", "deadband: 0.001 %"))], "otherSensors.0.deadband"],
    [[others(...Array.from({ length: 16 }, (_, i) => constant(`c${i}`)))], "otherSensors"],
    [[others("name: b, value: b, deadband: 1")], "otherSensors.0.value"],
  ])("refuses %j at %s", (set, path) => {
    expect(() => runDerived(SITE, set)).toThrow(new RegExp(path.replaceAll(".", String.raw`[.[\]]+`)));
  });
});

describe("the columns of a log", () => {
  const folder = mkdtempSync(join(tmpdir(), "columns-"));
  afterAll(() => rmSync(folder, { recursive: true }));
  const writeLog = (cell: (row: number) => string, firstCell: (row: number) => string = String) => {
    const rows = Array.from(
      { length: 120 },
      (_, i) => `${new Date(1.77e12 + i * 60_000).toISOString()},${firstCell(i)},${cell(i)}`,
    );
    writeFileSync(join(folder, "log.csv"), ["time,a (°C),b (%)", ...rows, ""].join("\n"));
  };
  const runDraft = (protocols = "protocols={}") => {
    const file = join(folder, "draft.yaml");
    const hints = { value: "a (°C),b (%)" };
    writeFileSync(file, draftForLog(join(folder, "log.csv"), file, { hints, unit: undefined }).scenario);
    const set = [protocols, "compare.only=[mqtt]", "nodes.count=3"];
    const { scenario, text } = loadScenario(file, { set });
    return run(scenario, text, { tables: true });
  };

  it("share one clock on every node, and an empty cell holds the last reading, except in a gap", () => {
    const isWritten = (row: number) => row >= 30 && row % 3 === 0;
    writeLog((row) => (isWritten(row) ? String(1000 + row) : ""));
    const { result, tables } = runDraft();
    expect(result.otherUnits).toEqual({ b: "%" });
    const truth = rowsOf(tables.truth);
    const first = truth.filter(({ quantity }) => quantity === "");
    expect(first.length).toBeGreaterThan(350);
    for (const { node, atS, value: row } of first) {
      const other = truth.findLast((own) => own.quantity === "b" && own.node === node && own.atS <= atS);
      expect(other.value).toBe(row < 30 ? Number.NaN : 1000 + row - (row % 3));
    }
  });

  it("reach Resonance's subscribers exactly if the first is a switch", () => {
    writeLog(String, (row) => String(Math.floor(row / 10) % 2));
    const { tables } = runDraft("protocols.resonance.route=tree");
    const beliefs = rowsOf(tables.beliefs).filter(({ protocol, quantity }) => protocol === "resonance" && !quantity);
    expect(new Set(beliefs.map(({ value }) => Math.abs(value).toFixed(3)))).toEqual(new Set(["0.000", "1.000"]));
  });

  it("keep a reading whose row has none in the first column", () => {
    writeLog(
      (row) => String(1000 + row),
      (row) => (row % 10 === 5 ? "" : String(row)),
    );
    const others = rowsOf(runDraft().tables.truth).filter(({ quantity }) => quantity === "b");
    expect(new Set(others.map(({ value }) => value)).size).toBe(120);
  });
});
