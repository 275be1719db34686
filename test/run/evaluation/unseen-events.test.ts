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
const warningsWith = (...set: string[]) => runText(SCENE, set).diagnostics.filter(({ path }) => path === ALARM);

describe("labelled events that never reach the alarm limit", () => {
  it("get a warning with their share, since every protocol misses them", () => {
    const set = [`${ALARM}.outside=null`, `${ALARM}.above=60`];
    const warnings = warningsWith(...set);
    expect(warnings).toMatchObject([{ code: "events-below-alarm" }]);
    const { share } = warnings[0].values;
    const { missedEvents, events } = runText(SCENE, set).protocols["send-all"]!.metrics;
    expect(share).toBeCloseTo(missedEvents! / events!, 1);
    expect(share).toBeGreaterThan(0.3);
  });

  it("get no warning if all events reach the limit, or if there is no alarm", () => {
    expect(warningsWith()).toEqual([]);
    expect(warningsWith("audience.alarm=null")).toEqual([]);
  });
});
