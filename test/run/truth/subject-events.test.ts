// Event detection for a sensor that emits texts. An event is a run of samples about the same subject (0: none). Each test lists the
// messages that one subscriber received: the sample's index (`ordinal`), the arrival time and, if decoded as another text, its `value`.
import { describe, expect, it } from "vitest";
import { evaluateScene, type Scene } from "../evaluation/scene.ts";

/** Texts 0 and 1 have no subject, 2 and 3 describe one event in different words, and 4 describes another. */
const scene: Scene = {
  durationUs: 100,
  periodUs: 10,
  // [time in µs, text]; `about` is the subject of each sample. The events are 10–30, 30–40 and 50–60 µs.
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
  received: [[]],
};
const evaluateWith = (...received: Scene["received"][number]) => evaluateScene({ ...scene, received: [received] });

describe("an event described by texts", () => {
  it("is detected by any text about it, and each occurrence counts separately", () => {
    const { metrics } = evaluateWith({ ordinal: 0, atUs: 1 }, { ordinal: 2, atUs: 22 }, { ordinal: 5, atUs: 51 });
    expect(metrics.events).toBe(3);
    expect(metrics.missedEvents).toBe(1);
    expect(metrics.falseAlarms).toBe(0);
    expect(metrics.detectionDelayS!.max).toBeCloseTo(12e-6, 9);
  });

  it("is not detected by an earlier text, or by one that arrives too late", () => {
    expect(evaluateWith({ ordinal: 0, atUs: 12 }, { ordinal: 2, atUs: 31 }).metrics.missedEvents).toBe(3);
    const late = { ...scene, rules: { grace: 1 }, received: [[{ ordinal: 2, atUs: 31 }]] };
    expect(evaluateScene(late).metrics.missedEvents).toBe(2);
  });

  it("stays raised until a text taken after its end arrives", () => {
    const staleUsOfFirstEvent = (...updates) =>
      evaluateWith({ ordinal: 1, atUs: 11 }, ...updates).metrics.staleAlarmS.max * 1e6;
    // It ends at 30, when the next one begins; that one ends at 40.
    expect(staleUsOfFirstEvent()).toBeCloseTo(0);
    const staleUsOfLastEvent = (...updates) =>
      evaluateWith({ ordinal: 5, atUs: 51 }, ...updates).metrics.staleAlarmS.max * 1e6;
    expect(staleUsOfLastEvent()).toBeCloseTo(40);
    expect(staleUsOfLastEvent({ ordinal: 6, atUs: 63 })).toBeCloseTo(3);
  });

  it("is missed if its text is decoded as one about another event", () => {
    const { metrics } = evaluateWith({ ordinal: 1, atUs: 11, value: 3 }, { ordinal: 3, atUs: 31, value: 2 });
    expect(metrics.missedEvents).toBe(2);
    expect(metrics.falseAlarms).toBe(1);
    expect(evaluateWith({ ordinal: 1, atUs: 11, value: 0 }).metrics.falseAlarms).toBe(0);
  });

  it("does not expose text indices as readings in the trace or the NRMSE", () => {
    const evaluation = evaluateWith({ ordinal: 1, atUs: 11 });
    const [sensorNodes, maxEvents] = [[0], 10];
    const { truth, beliefs, events } = evaluation.trace(sensorNodes, maxEvents);
    expect(truth).toEqual([]);
    expect(beliefs).toEqual([]);
    expect(evaluation.metrics.nrmse).toBe(null);
    expect(events.map(({ isDetected }) => isDetected)).toEqual([true, false, false]);
  });

  it("corrects the estimate when a text about the current state arrives", () => {
    const { metrics } = evaluateWith({ ordinal: 0, atUs: 0 }, { ordinal: 2, atUs: 22 }, { ordinal: 4, atUs: 40 });
    // Wrong from 10 to 22 and from 30 to 40, and from 50 to 60.
    expect(metrics.aoiiS!.mean * 1e6).toBeCloseTo((12 ** 2 + 10 ** 2 + 10 ** 2) / 2 / scene.durationUs, 9);
    expect(metrics.changes).toBe(3);
    expect(metrics.unfollowedChanges).toBe(1);
  });
});
