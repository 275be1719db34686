// Evaluation of a classifier's output. Each sample is a signal window of 10 µs with a true state, or −1 if it is unlabelled.
// An event is a change of the true state.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { stateOfValue, stateValue } from "../../../models/base/signal-windows.ts";
import { checkProperty } from "../../support/properties.ts";
import { evaluateScene, type Scene } from "../evaluation/scene.ts";

const PERIOD = 10;

/** @param arrivals the messages received: the `window` that each reports on, its arrival time and the state that it claims */
function sceneOf(states, arrivals, more = {}): Scene {
  return {
    durationUs: states.length * PERIOD,
    periodUs: PERIOD,
    samples: states.map((_, window) => [window * PERIOD, window]),
    states,
    received: [arrivals.map(({ window, atUs, state }) => ({ ordinal: window, atUs, value: stateValue(state) }))],
    ...more,
  };
}

function evaluate(scene) {
  return evaluateScene(scene).metrics;
}

describe("the evaluation of states", () => {
  const states = [0, 0, 1, 1, -1, 1, 2, -1, 0, 0];

  it("scores labelled time only, and time without an estimate as wrong", () => {
    const metrics = evaluate(
      sceneOf(states, [
        { window: 0, atUs: 5, state: 0 },
        { window: 3, atUs: 32, state: 1 },
        { window: 8, atUs: 85, state: 0 },
      ]),
    );
    // Correct during 5–20, 32–40, 50–60 and 85–100 µs, of 80 labelled µs. State 1 begins at 20 µs; state 2 is missed.
    expect(metrics.accuracy).toBe((15 + 8 + 10 + 15) / 80);
    expect(metrics).toMatchObject({ events: 3, missedEvents: 1, falseAlarms: 0, unknownShare: 5 / 80 });
    expect(metrics.detectionDelayS.max).toBeCloseTo(12e-6, 9);
    expect(metrics).toMatchObject({ nrmse: null, overallNrmse: null, staleAlarmS: null });
    expect(evaluate(sceneOf(states, [])).accuracy).toBe(0);
  });

  it("does not count a message with the wrong state as a detection", () => {
    const metrics = evaluate(sceneOf([0, 1, 1], [{ window: 1, atUs: 11, state: 2 }]));
    expect(metrics).toMatchObject({ events: 1, missedEvents: 1, falseAlarms: 1, accuracy: 0 });
  });

  it("counts a late but correct state as a detection within the grace period, and never as a false alarm", () => {
    const late = (grace) => evaluate(sceneOf([0, 1, 2, 2], [{ window: 1, atUs: 25, state: 1 }], { rules: { grace } }));
    expect(late(0)).toMatchObject({ missedEvents: 2, falseAlarms: 0 });
    expect(late(5)).toMatchObject({ missedEvents: 1, falseAlarms: 0 });
  });

  it("gives no credit for delivering the window's number", () => {
    const received = [states.map((_, ordinal) => ({ ordinal, atUs: ordinal * PERIOD }))];
    expect(evaluate({ ...sceneOf(states, []), received })).toMatchObject({ accuracy: 0, missedEvents: 3 });
  });

  it("has no accuracy for readings", () => {
    expect(
      evaluate({ ...sceneOf([0, 1], [{ window: 0, atUs: 0, state: 0 }]), states: undefined, rules: { tolerance: 0 } })
        .accuracy,
    ).toBeNull();
  });
});

/** The definitions of the metrics, applied to every microsecond. @param defect a deliberate error, for the last test */
function bruteForce({ states, received: [updates], durationUs, warmupUs, rules: { grace } }, defect = "") {
  const truthAt = (us) => states[Math.floor(us / PERIOD)];
  const estimateAt = (us) => stateOfValue(updates.findLast(({ atUs }) => atUs <= us)?.value ?? 0);
  const instants = (from, to) => Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);
  const scored = instants(warmupUs, durationUs).filter(
    (us) =>
      (truthAt(us) >= 0 || defect === "scores unlabelled time") &&
      (estimateAt(us) >= 0 || defect !== "skips time without an estimate"),
  );
  const labelled = instants(0, durationUs).filter((us) => truthAt(us) >= 0);
  const starts = labelled.filter((us, i) => i > 0 && truthAt(us) !== truthAt(labelled[i - 1]));
  const events = starts.map((start, i) => ({
    start,
    end: labelled.findLast((us) => us < (starts[i + 1] ?? durationUs)) + 1 + grace,
    state: truthAt(start),
  }));
  const delays = events
    .filter(({ start }) => start >= warmupUs)
    .map(({ start, end, state }) =>
      instants(start, end + 1).findIndex((us) =>
        defect === "accepts any state as a detection" ? estimateAt(us) >= 0 : estimateAt(us) === state,
      ),
    );
  const falseAlarms = instants(warmupUs, durationUs).filter((us) => {
    if (estimateAt(us) === estimateAt(us - 1)) return false;
    const label = states[updates.findLast(({ atUs }) => atUs <= us).ordinal];
    const isCurrent = events.some(({ start, end, state }) => start <= us && us <= end && state === estimateAt(us));
    return label >= 0 && label !== estimateAt(us) && !isCurrent;
  });
  return {
    accuracy:
      scored.length === 0
        ? null
        : scored.filter((us) => estimateAt(us) === truthAt(us) && estimateAt(us) >= 0).length / scored.length,
    events: delays.length,
    missedEvents: delays.filter((delay) => delay < 0).length,
    falseAlarms: falseAlarms.length,
    slowestUs: Math.max(-1, ...delays),
  };
}

const windows = fc.array(
  fc.record({
    state: fc.integer({ min: -1, max: 2 }),
    sent: fc.option(fc.record({ state: fc.nat(2), delayUs: fc.nat(25) }), { freq: 2 }),
  }),
  { minLength: 1, maxLength: 12 },
);
const agreesWith = (defect?) =>
  fc.property(windows, fc.nat(15), fc.nat(30), (windows, grace, warmupUs) => {
    let atUs = 0;
    const arrivals = windows.flatMap(({ sent }, window) => {
      atUs = Math.max(atUs, window * PERIOD + (sent?.delayUs ?? 0));
      return sent === null || atUs >= windows.length * PERIOD ? [] : [{ window, atUs, state: sent.state }];
    });
    const scene = sceneOf(
      windows.map(({ state }) => state),
      arrivals,
      { warmupUs, rules: { grace } },
    );
    const metrics = evaluate(scene);
    const slowestUs = metrics.detectionDelayS === null ? -1 : Math.round(metrics.detectionDelayS.max * 1e6);
    expect({ ...metrics, slowestUs }).toMatchObject(bruteForce(scene, defect));
  });

describe("accuracy, events and false alarms", () => {
  it("agree with a model that inspects every instant", async () => {
    await fc.assert(agreesWith(), { numRuns: 500 });
  });

  it.each(["scores unlabelled time", "skips time without an estimate", "accepts any state as a detection"])(
    "disagree with a deliberately faulty model that %s",
    async (defect) => {
      expect((await checkProperty(agreesWith(defect), { numRuns: 500, endOnFailure: true })).failed).toBe(true);
    },
  );
});
