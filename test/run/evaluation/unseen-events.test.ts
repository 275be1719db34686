import { basename } from "node:path";
import { describe, expect, it } from "vitest";
import { run } from "../../../src/run/run.ts";
import { runText, scenarioOf } from "../../support/scenarios.ts";

/** Its anomalies go 15 to 30 Hz up or down from 50 Hz. */
const SCENE = `
title: Labelled anomalies, up or down
duration: 20 min
nodes: { count: 10 }
topology: line
sensor: { kind: vibration, every: 5 s }
audience: { alarm: { outside: [40, 60] } }
protocols: { send-all: }
`;

const ALARM = "audience.alarm";
const warningsWith = (...set: string[]) => runText(SCENE, set).diagnostics.filter(({ path }) => path === ALARM);

describe("labelled events that never reach the alarm limit", () => {
  it("are no alarms if they are generated, so that nobody misses them", () => {
    const set = [`${ALARM}.outside=null`, `${ALARM}.above=60`];
    const [both, upper] = [[], set].map((own) => runText(SCENE, own).protocols["send-all"]!.metrics);
    expect(warningsWith(...set)).toEqual([]);
    expect(upper.events).toBeGreaterThan(0.3 * both.events!);
    expect(upper.events).toBeLessThan(0.7 * both.events!);
    expect(upper.missedEvents).toBe(0);
  });

  it("get a warning with their share if a log lists them, since every protocol misses them", () => {
    const timeAt = (minute: number) => new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString();
    const files = {
      "log.csv": `timestamp,value\n${Array.from({ length: 40 }, (_, i) => `${timeAt(i)},${{ 10: 70, 20: 55 }[i] ?? 50}\n`).join("")}`,
      "windows.json": JSON.stringify([10, 20].map((minute) => [timeAt(minute), timeAt(minute + 1)])),
    };
    const set = ["duration=null", "nodes.count=1", "sensor={ kind: csv, file: log.csv, windows: windows.json }"];
    const { diagnostics, protocols } = run(scenarioOf(SCENE, set), (path) => files[basename(path)]).result;
    expect(diagnostics.filter(({ path }) => path === ALARM)).toMatchObject([
      { code: "events-below-alarm", values: { share: 0.5 } },
    ]);
    expect(protocols["send-all"].metrics).toMatchObject({ events: 2, missedEvents: 1 });
  });

  it("get no warning if all events reach the limit, or if there is no alarm", () => {
    expect(warningsWith()).toEqual([]);
    expect(warningsWith("audience.alarm=null")).toEqual([]);
  });
});
