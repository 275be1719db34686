import { describe, expect, it } from "vitest";
import { judgeScene, type Scene } from "./scene.ts";

/** Texts 0 and 1 are about nothing, 2 and 3 in other words about one event, 4 about another. */
const scene: Scene = {
  durationUs: 100,
  periodUs: 10,
  samples: [
    [0, 0],
    [10, 2],
    [20, 3],
    [30, 4],
    [40, 1],
    [50, 2],
    [60, 0],
  ],
  about: [0, 1, 1, 2, 0, 1, 0],
  heard: [[]],
};
const heardBy = (...heard: Scene["heard"][number]) => judgeScene({ ...scene, heard: [heard] });

describe("an event that texts tell of", () => {
  it("is heard of by any text about it, and each occurrence is one of its own", () => {
    const { metrics } = heardBy({ ordinal: 0, atUs: 1 }, { ordinal: 2, atUs: 22 }, { ordinal: 5, atUs: 51 });
    expect([metrics.events, metrics.missedEvents, metrics.falseAlarms]).toEqual([3, 1, 0]);
    expect(metrics.detectionDelayS!.max).toBeCloseTo(12e-6);
  });

  it("is not heard of by what was said before, nor too late", () => {
    expect(heardBy({ ordinal: 0, atUs: 12 }, { ordinal: 2, atUs: 31 }).metrics.missedEvents).toBe(3);
    const late = { ...scene, rules: { grace: 1 }, heard: [[{ ordinal: 2, atUs: 31 }]] };
    expect(judgeScene(late).metrics.missedEvents).toBe(2);
  });

  it("is believed in until anything is heard that was taken after its end", () => {
    const stale = (...news) => heardBy({ ordinal: 1, atUs: 11 }, ...news).metrics.staleAlarmS.max * 1e6;
    // It ends at 30, when the next one begins; that one ends at 40.
    expect(stale()).toBeCloseTo(0);
    const last = (...news) => heardBy({ ordinal: 5, atUs: 51 }, ...news).metrics.staleAlarmS.max * 1e6;
    expect(last()).toBeCloseTo(40);
    expect(last({ ordinal: 6, atUs: 63 })).toBeCloseTo(3);
  });

  it("is missed where its text is taken for another one", () => {
    const { metrics } = heardBy({ ordinal: 1, atUs: 11, value: 3 }, { ordinal: 3, atUs: 31, value: 2 });
    expect([metrics.missedEvents, metrics.falseAlarms]).toEqual([2, 1]);
    expect(heardBy({ ordinal: 1, atUs: 11, value: 0 }).metrics.falseAlarms).toBe(0);
  });

  it("leaves no number of a text anywhere as if it were a reading", () => {
    const judgement = heardBy({ ordinal: 1, atUs: 11 });
    const { truth, beliefs, events } = judgement.trace([0], 10);
    expect([truth, beliefs, judgement.metrics.nrmse]).toEqual([[], [], null]);
    expect(events.map(({ isDetected }) => isDetected)).toEqual([true, false, false]);
  });

  it("ends the wrong belief about its machine when a text about the present arrives", () => {
    const { metrics } = heardBy({ ordinal: 0, atUs: 0 }, { ordinal: 2, atUs: 22 }, { ordinal: 4, atUs: 40 });
    // Wrong from 10 to 22 and from 30 to 40, and from 50 to 60.
    expect([metrics.changes, metrics.unfollowedChanges]).toEqual([3, 1]);
  });
});
