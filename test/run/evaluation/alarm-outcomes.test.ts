// `alarms` lists, per protocol, each alarm in a replayed CSV log at each node, with its detection delay (`delayS`; null if missed).
// Nodes that share a log replay it from different offsets. `sensor.parts` selects the spans of the log that are replayed.
import { describe, expect, it } from "vitest";
import { MAX_ALARMS } from "../../../src/run/evaluation/alarm-outcomes.ts";
import { run } from "../../../src/run/run.ts";
import { hasKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const START_MS = Date.UTC(2024, 0, 1);
const MINUTE_MS = 60_000;

/**
 * One reading per minute. Alarms (above 5): [3, 5), [10, 14) and [38, 40) at the end. A deadband of 10 reports only the
 * second.
 */
const VALUES = Array.from({ length: 40 }, (_, k) => (k >= 10 && k < 14 ? 20 : (k >= 3 && k < 5) || k >= 38 ? 6 : 0));
const ALARM_MINUTES = [3, 10, 38];
const timeAt = (k) => new Date(START_MS + k * MINUTE_MS).toISOString();
const LOG = ["timestamp,value", ...VALUES.map((value, k) => `${timeAt(k)},${value}`)].join("\n");

const SCENARIO = `
title: Alarms of a log
nodes: { count: 3, bootSpread: 0 s }
topology: line
sensor: { kind: csv, file: log.csv }
audience: { alarm: { above: 5 } }
protocols: { send-all: , deadband: { delta: 10 } }
reporting: { silence: off }
`;

function protocolsOf(set = [], log = LOG, scenario = SCENARIO) {
  return run(scenarioOf(scenario, set), () => log).result.protocols;
}
const minuteOf = ({ startMs }) => (startMs - START_MS) / MINUTE_MS;

describe.runIf(hasKind("csv"))("the alarms of a log", () => {
  it("are the same at every node that replays it, at any offset, each with its own outcome", () => {
    const { "send-all": sendAll, deadband } = protocolsOf();
    for (const node of ["node-1", "node-2", "node-3"]) {
      const own = sendAll.alarms.filter((alarm) => alarm.node === node);
      expect(own.map(minuteOf)).toEqual(ALARM_MINUTES);
      expect(own.map(({ lastsS }) => lastsS)).toEqual([120, 240, 120]);
      // The delay includes the minute since the last reading. The third node's first reading is that of the second alarm.
      const waitsS = [60, node === "node-3" ? 0 : 60, 60];
      expect(own.map(({ source, delayS }) => [source, Math.floor(delayS)])).toEqual(waitsS.map((waitS) => ["", waitS]));
      const detectedByDeadband = deadband.alarms.filter((alarm) => alarm.node === node && alarm.delayS !== null);
      expect(detectedByDeadband.map(minuteOf)).toEqual([10]);
    }
    expect(sendAll.alarms).toHaveLength(9);
    // If no alarm is split, missed alarms equal missed events.
    expect(deadband.alarms.filter(({ delayS }) => delayS === null)).toHaveLength(deadband.metrics.missedEvents);
  });

  it("keep their log times under sensor.parts, speed-up and a shorter run", () => {
    const minutes = (set) => protocolsOf(set)["send-all"].alarms.map((alarm) => [alarm.node, minuteOf(alarm)]);
    const atEachNode = (...starts) =>
      ["node-1", "node-2", "node-3"].flatMap((node) => starts.map((start) => [node, start]));
    expect(minutes(["sensor.speedup=7"])).toEqual(atEachNode(3, 10, 38));
    // The second alarm is already active when its part begins.
    expect(minutes(["sensor.parts=[[0 min, 7 min], [12 min, 30 min]]"])).toEqual(atEachNode(3, 10));
    expect(minutes(["sensor.parts=[[0 min, 7 min], [12 min, 30 min]]", "sensor.speedup=60"])).toEqual(
      atEachNode(3, 10),
    );
    expect(minutes(["duration=8 min", "nodes.count=1"])).toEqual([["node-1", 3]]);
  });

  it("count once if a node's replay offset splits them", () => {
    // The second of two nodes begins at minute 12, two minutes into the second alarm of four.
    const parts = ["sensor.parts=[[0 min, 24 min]]", "nodes.count=2", "nodes.samplingPhase=aligned"];
    const { "send-all": sendAll } = protocolsOf(parts);
    expect(sendAll.metrics.events).toBe(4);
    expect(sendAll.alarms.map((alarm) => [alarm.node, minuteOf(alarm)])).toEqual([
      ["node-1", 3],
      ["node-1", 10],
      ["node-2", 3],
      ["node-2", 10],
    ]);
  });

  it("belong to the nodes named in the log, and copies have the alarms of their originals", () => {
    const rows = ["pump", "fan"].flatMap((name) => VALUES.map((value, k) => `${timeAt(k)},${name},${value}`));
    const log = ["timestamp,machine,value", ...rows].join("\n");
    const { alarms } = protocolsOf(["sensor.node=machine", "nodes.count=3"], log)["send-all"];
    const sources = new Set(alarms.map(({ node, source }) => `${node} of ${source}`));
    expect([...sources]).toEqual(["pump of pump", "fan of fan", "pump-2 of pump"]);
    expect(alarms.map(minuteOf)).toEqual([...ALARM_MINUTES, ...ALARM_MINUTES, ...ALARM_MINUTES]);
  });

  it("are the labelled windows if there is no alarm rule, detected by any reading from them", () => {
    const windows = JSON.stringify([
      [timeAt(3), timeAt(4)],
      [timeAt(20), timeAt(22)],
    ]);
    const scenario = SCENARIO.replace("{ alarm: { above: 5 } }", "sink").replace("log.csv", "log.csv, windows: w.json");
    const { protocols } = run(scenarioOf(scenario), (path) => (path.endsWith("w.json") ? windows : LOG)).result;
    const { "send-all": sendAll, deadband } = protocols;
    expect(sendAll.alarms.slice(0, 2).map(minuteOf)).toEqual([3, 20]);
    // Two windows at each of three nodes. An event is "unheard" if no reading taken during it arrives in time.
    expect(sendAll.metrics).toMatchObject({ events: 6, unheardEvents: 0, missedEvents: null, staleAlarmS: null });
    const unheard = deadband.alarms.filter(({ delayS }) => delayS === null);
    expect(unheard).toHaveLength(deadband.metrics.unheardEvents);
    expect(unheard.length).toBeGreaterThanOrEqual(4);
  });

  it("are omitted without a definition, above MAX_ALARMS, and without a log", () => {
    expect(protocolsOf(["audience.alarm=null"])["send-all"]).not.toHaveProperty("alarms");
    expect(protocolsOf(["audience.alarm.above=100"])["send-all"].alarms).toEqual([]);
    const alternating = Array.from({ length: 2 * MAX_ALARMS + 2 }, (_, k) => `${k},${k % 2 === 0 ? 0 : 9}`);
    const many = (rows) => protocolsOf(["nodes.count=1"], ["timestamp,value", ...rows].join("\n"))["send-all"].alarms;
    expect(many(alternating.slice(0, 100))).toHaveLength(50);
    expect(many(alternating)).toBeUndefined();
    const vibration = SCENARIO.replace(/sensor:.*/, "sensor: { kind: vibration }\nduration: 1 min");
    expect(protocolsOf([], "", vibration)["send-all"]).not.toHaveProperty("alarms");
  });
});
