import { describe, expect, it } from "vitest";
import { runText } from "../../support/scenarios.ts";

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
const warningsWith = (...set: string[]) => runText(SCENE, set).warnings.filter((warning) => warning.includes(ALARM));

describe("labelled events that the alarm cannot see", () => {
  it("are told, since every protocol misses them", () => {
    const set = [`${ALARM}.outside=null`, `${ALARM}.above=60`];
    const [warning, ...more] = warningsWith(...set);
    expect(more).toEqual([]);
    const told = Number(/^About (\d+) % of the sensor's labelled events never reach/u.exec(warning!)![1]) / 100;
    const { missedEvents, events } = runText(SCENE, set).protocols["send-all"]!.metrics;
    expect(told).toBeCloseTo(missedEvents! / events!, 1);
    expect(told).toBeGreaterThan(0.3);
  });

  it("are no matter where the alarm sees them all, or there is none", () => {
    expect(warningsWith()).toEqual([]);
    expect(warningsWith("audience.alarm=null")).toEqual([]);
  });
});
