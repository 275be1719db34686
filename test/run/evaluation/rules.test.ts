// Edge cases in comparing a subscriber's estimate with the ground truth. An event is a period of readings outside [40, 60], or a
// labelled window [start, end]. An `ordinal` is a sample's index.
import { describe, expect, it } from "vitest";
import { evaluateScene, type Scene } from "./scene.ts";

const S = 1e6;
const alarm = { outside: [40, 60] } as never;

const [SENSOR, SUBSCRIBER] = [0, 1];
const MAX_EVENTS = 100;

/** One reading per second; those whose indices are in `delivered` arrive without delay. */
function evaluate({
  values = [],
  delivered = [],
  ...more
}: { values?: number[]; delivered?: number[] } & Partial<Scene>) {
  return evaluateScene({
    durationUs: values.length * S,
    periodUs: S,
    samples: values.map((value, k) => [k * S, value] as const),
    received: [delivered.map((ordinal) => ({ ordinal, atUs: ordinal * S }))],
    rules: { tolerance: 5, alarm, grace: 0 },
    ...more,
  });
}

describe("detection", () => {
  const twoEvents = [50, 70, 50, 70, 50];

  it("requires a transition into alarm: an estimate that stays in alarm detects only the first event", () => {
    expect(evaluate({ values: twoEvents, delivered: [0, 1, 2, 3, 4] }).metrics).toMatchObject({
      events: 2,
      missedEvents: 0,
    });
    expect(evaluate({ values: twoEvents, delivered: [0, 1] }).metrics).toMatchObject({
      events: 2,
      missedEvents: 1,
      falseAlarms: 0,
    });
  });

  it("attributes an alarm to the latest event, and counts an event once", () => {
    const { metrics } = evaluate({ values: twoEvents, delivered: [0, 3], rules: { alarm, grace: 3 * S } });
    expect(metrics).toMatchObject({ events: 2, missedEvents: 1, falseAlarms: 0 });
    expect(metrics.detectionDelayS!.max).toBe(0);
    const flickering = evaluate({
      values: [50, 70, 70, 70, 50],
      delivered: [0, 1, 2, 3],
      received: [[50, 70, 50, 70].map((value, ordinal) => ({ ordinal, atUs: ordinal * S, value }))],
    });
    expect(flickering.metrics).toMatchObject({ events: 1, missedEvents: 0, falseAlarms: 0 });
  });

  it("counts ground-truth events after the node's death", () => {
    expect(evaluate({ values: twoEvents, delivered: [0, 1, 2], diedUs: 2.5 * S }).metrics).toMatchObject({
      events: 2,
      missedEvents: 1,
    });
  });

  it("uses labelled windows if present, ignoring those without a sample and merging those that no sample separates", () => {
    const windows = [
      [0.2 * S, 0.8 * S],
      [0.9 * S, 1.2 * S],
      [1.4 * S, 1.6 * S],
      [1.7 * S, 2.5 * S],
      [3.5 * S, 4.5 * S],
    ] as const;
    const evaluated = evaluate({ values: [50, 70, 70, 50, 45], delivered: [0, 1, 2, 3, 4], windows });
    // The windows around 1 s and 2 s merge into one event. The last is missed, because its reading of 45 raises no alarm.
    expect(evaluated.metrics).toMatchObject({ events: 2, missedEvents: 1, falseAlarms: 0 });
    const apart = evaluate({
      values: [50, 70, 50, 70, 45],
      delivered: [0, 1, 2, 3, 4],
      windows: [...windows.slice(0, 2), windows[4]],
    });
    expect(apart.metrics).toMatchObject({ events: 2, missedEvents: 1, falseAlarms: 1 });
  });
});

describe("a window in which the node boots", () => {
  it("starts at the boot for the purpose of the detection delay", () => {
    const { metrics } = evaluate({
      values: [50, 70, 70, 70, 50],
      delivered: [1, 2, 3, 4],
      windows: [[0.5 * S, 4 * S]],
      bootUs: 0.8 * S,
    });
    expect(metrics).toMatchObject({ events: 1, missedEvents: 0 });
    expect(metrics.detectionDelayS!.max).toBeCloseTo(0.2, 12);
  });
});

describe("an estimate", () => {
  it("is not overwritten by an older message that arrives late", () => {
    const late = [
      { ordinal: 0, atUs: 0 },
      { ordinal: 2, atUs: 2 * S },
      { ordinal: 1, atUs: 2.5 * S },
    ];
    const { metrics } = evaluate({ values: [50, 70, 50, 50], received: [late] });
    expect(metrics).toMatchObject({ missedEvents: 1, falseAlarms: 0, changes: 1, unfollowedChanges: 0 });
    const inOrder = [late[0], late[2], late[1]].map((update, i) => ({ ...update, atUs: [0, 2.5, 2.6][i] * S }));
    expect(evaluate({ values: [50, 70, 50, 50], received: [inOrder] }).metrics.falseAlarms).toBe(1);
  });

  it("is not evaluated while the sensor is absent", () => {
    const gap: Partial<Scene> = {
      durationUs: 20 * S,
      samples: [
        [0, 50],
        [1 * S, 70],
        [18 * S, 50],
        [19 * S, 50],
      ],
      received: [[{ ordinal: 0, atUs: 0 }]],
    };
    const { metrics } = evaluate(gap);
    // Wrong from 1 s until the sensor becomes absent at 2 s; evaluated for 4 s in total.
    expect(metrics.aoiiS!.mean).toBeCloseTo(0.5 / 4, 12);
    expect(metrics.aoiiS!.max).toBe(1);
    expect(metrics.aoiS!.max).toBe(20);
    expect(metrics.nrmse).toBeCloseTo(Math.sqrt(400 / 4) / 20, 12);
    expect(metrics).toMatchObject({ events: 1, changes: 1, unfollowedChanges: 1 });
  });
});

describe("the trace", () => {
  it("shows the ground truth, estimates and events of the first subscriber", () => {
    const evaluated = evaluate({ values: [50, 70, 50, 50, 70, 50], delivered: [0, 1, 2, 3] });
    // `beliefs` are the estimates.
    const { truth, beliefs, events } = evaluated.trace([SENSOR], MAX_EVENTS);
    // Consecutive equal values are one row.
    expect(truth.map(({ atS, value }) => [atS, value])).toEqual([
      [0, 50],
      [1, 70],
      [2, 50],
      [4, 70],
      [5, 50],
    ]);
    expect(beliefs.map(({ atS }) => atS)).toEqual([0, 1, 2]);
    expect(events).toEqual([
      { node: 0, startS: 1, endS: 2, isDetected: true, delayS: 0 },
      { node: 0, startS: 4, endS: 5, isDetected: false, delayS: Number.NaN },
    ]);
    expect(evaluated.trace([SUBSCRIBER], MAX_EVENTS)).toEqual({ truth: [], beliefs: [], events: [] });
  });

  it("shows labelled events without an alarm rule, detected by any of their readings", () => {
    const windows = [
      [0.5 * S, 1.5 * S],
      [3.5 * S, 4.5 * S],
    ] as const;
    const evaluated = evaluate({ values: [50, 70, 50, 50, 70], delivered: [0, 1], windows, rules: { grace: 0 } });
    expect(evaluated.metrics).toMatchObject({ events: 2, unheardEvents: 1 });
    expect(evaluated.trace([SENSOR], MAX_EVENTS).events).toEqual([
      { node: 0, startS: 0.5, endS: 1.5, isDetected: true, delayS: 0.5 },
      { node: 0, startS: 3.5, endS: 4.5, isDetected: false, delayS: Number.NaN },
    ]);
  });

  it("shows evenly spread events where there are too many", () => {
    const values = Array.from({ length: 400 }, (_, k) => (k % 2 === 0 ? 50 : 70));
    const maxEvents = 50;
    const many = evaluate({ values, delivered: [0, 1] }).trace([SENSOR], maxEvents);
    // Every fourth of 200 events, which are 2 s apart.
    expect(many.events.map(({ startS }) => startS)).toEqual(Array.from({ length: 50 }, (_, i) => 1 + 8 * i));
    expect(many.events.filter(({ isDetected }) => isDetected).length).toBe(1);
  });
});
