// Metrics of a subscriber's estimate of one sensor, against the ground truth. AoI is the age of information, AoII the age of
// incorrect information. An `ordinal` is a sample's index; `grace` is how long after its end an event may still be detected.
import { describe, expect, it } from "vitest";
import type { Heartbeat } from "../../../sim/protocol/framework/protocol-model.ts";
import { evaluateScene, type Scene } from "./scene.ts";

const S = 1e6;

/**
 * Ten seconds, a sample each second from 0 s on: 50 Hz, from 3 s on 70 Hz, from 6 s on 50 Hz again.
 * The subscriber receives the first sample at 0.5 s, the one from 3 s (70 Hz) at 4 s, and the one from 6 s (50 Hz) at 6.5 s.
 *
 *   truth    0 ──── 50 ──── 3 ──── 70 ──── 6 ──── 50 ──── 10
 *   estimate   0.5 ─── 50 ─── 4 ─── 70 ─── 6.5 ─── 50 ─── 10
 *   wrong    0–0.5 (unknown)  3–4          6–6.5
 */
const scene: Scene = {
  durationUs: 10 * S,
  periodUs: S,
  samples: [50, 50, 50, 70, 70, 70, 50, 50, 50, 50].map((value, k) => [k * S, value] as const),
  received: [
    [
      { ordinal: 0, atUs: 0.5 * S },
      { ordinal: 3, atUs: 4 * S },
      { ordinal: 6, atUs: 6.5 * S },
    ],
  ],
  rules: { tolerance: 5, alarm: { outside: [40, 60] } as never, grace: S },
};
const { metrics } = evaluateScene(scene);
const received = scene.received[0];

describe("estimate metrics, calculated by hand", () => {
  it("events, missedEvents, falseAlarms, detectionDelayS: one event [3 s, 6 s), detected at 4 s", () => {
    expect(metrics).toMatchObject({ events: 1, missedEvents: 0, falseAlarms: 0 });
    expect(metrics.detectionDelayS).toMatchObject({ count: 1, mean: 1, max: 1 });
    // Received 1.5 s after the event's end, with a grace of 1 s: a miss and a false alarm. At 7 s it is just in time.
    const late = (atUs: number) => evaluateScene({ ...scene, received: [[received[0], { ordinal: 3, atUs }]] }).metrics;
    expect(late(7.5 * S)).toMatchObject({ events: 1, missedEvents: 1, falseAlarms: 1, detectionDelayS: null });
    expect(late(7 * S)).toMatchObject({ missedEvents: 0, falseAlarms: 0 });
  });

  it("aoiS: ages run 0 … 4 s over [0, 4], 1 … 3.5 s over [4, 6.5], 0.5 … 4 s over [6.5, 10]", () => {
    // Areas: 8 + 2.5 · 2.25 + 3.5 · 2.25 = 21.5 s².
    expect(metrics.aoiS!.mean).toBeCloseTo(2.15, 12);
    expect(metrics.aoiS!.max).toBe(4);
    // The age is at most 2 s for 2 + 1 + 1.5 = 4.5 s. The median needs 0.5 s more, which the three ramps share.
    expect(metrics.aoiS!.p50).toBeCloseTo(2 + 0.5 / 3, 12);
    // It is below 3.5 s for 3.5 + 2.5 + 3 = 9 s. In the last second, two ramps rise from 3.5 to 4 s.
    expect(metrics.aoiS!.p90).toBeCloseTo(3.5, 12);
    expect(metrics.aoiS!.p99).toBeCloseTo(3.95, 12);
  });

  it("aoiiS: 0 … 0.5 s, 0 … 1 s and 0 … 0.5 s over 2 s in all; else zero", () => {
    expect(metrics.aoiiS!.mean).toBeCloseTo((0.125 + 0.5 + 0.125) / 10, 12);
    expect(metrics.aoiiS!).toMatchObject({ p50: 0, max: 1 });
    // It is zero for 8 s. The 90th percentile needs 1 s more, which the three ramps share.
    expect(metrics.aoiiS!.p90).toBeCloseTo(1 / 3, 12);
    // The 99th needs 1.9 s more: the two short ramps (0.5 s each), and 0.9 s of the long one.
    expect(metrics.aoiiS!.p99).toBeCloseTo(0.9, 12);
  });

  it("nrmse: off by 20 Hz for 1.5 s of the 9.5 s known, over a range of 20 Hz; unknownShare: 0.5 s of 10 s", () => {
    expect(metrics.nrmse).toBeCloseTo(Math.sqrt((400 * 1.5) / 9.5) / 20, 12);
    expect(metrics.unknownShare).toBeCloseTo(0.05, 12);
  });

  it("changes, unfollowedChanges, changeLatencyS: two, followed after 1 s and 0.5 s", () => {
    expect(metrics).toMatchObject({ changes: 2, unfollowedChanges: 0 });
    expect(metrics.changeLatencyS).toMatchObject({ count: 2, mean: 0.75, p50: 0.5, max: 1 });
    // Only the first sample arrives, and the ground truth returns to it at 6 s.
    const silent = evaluateScene({ ...scene, received: [received.slice(0, 1)] }).metrics;
    expect(silent).toMatchObject({ changes: 1, unfollowedChanges: 1, changeLatencyS: null, missedEvents: 1 });
    expect(silent.aoiiS!.max).toBe(3);
  });
});

describe("detecting a node's death at 7 s by a timeout of 1.5 heartbeat intervals after its last message, at 6.5 s", () => {
  /** Heartbeats are carried by messages, or by the keep-alives of a connection to the gateway. */
  const dying = (heartbeat: Heartbeat, { isSink = true } = {}) =>
    evaluateScene({ ...scene, diedUs: 7 * S, heartbeats: [heartbeat], isSink }).metrics;

  it("succeeds if the timeout falls within the run, and counts timeouts of a live node as false notices", () => {
    // Timeout at 9.5 s. There is one false timeout between 0.5 s and 4 s.
    const every2S = dying({ everyUs: 2 * S, carriedBy: "messages" });
    expect(every2S).toMatchObject({ unnoticedDeaths: 0, falseDeathNotices: 1, deathNoticeS: { count: 1, max: 2.5 } });
    // Timeout at 11 s, after the end of the run.
    const every3S = dying({ everyUs: 3 * S, carriedBy: "messages" });
    expect(every3S).toMatchObject({ unnoticedDeaths: 1, deathNoticeS: null, falseDeathNotices: 0 });
    // False timeouts up to 5.5 s, and the real one at 8 s.
    const everySample = dying({ everyUs: "sample", carriedBy: "messages" });
    expect(everySample.deathNoticeS!.max).toBe(1);
  });

  it("uses a connection's keep-alives only at the gateway", () => {
    const keepAlive = { everyUs: 0.2 * S, carriedBy: "connection" } as const;
    // The last keep-alive is at 6.9 s, so the timeout is at 7.2 s.
    expect(dying(keepAlive).deathNoticeS!.max).toBeCloseTo(0.2, 9);
    expect(dying(keepAlive).falseDeathNotices).toBeNull();
    expect(dying(keepAlive, { isSink: false })).toMatchObject({ unnoticedDeaths: 1, deathNoticeS: null });
  });

  it("fails without heartbeats", () => {
    expect(evaluateScene({ ...scene, diedUs: 7 * S }).metrics.unnoticedDeaths).toBe(1);
  });

  it("fails if the subscriber dies before the timeout at 8 s, and is undefined if it dies before the node", () => {
    const watched = { ...scene, diedUs: 7 * S, heartbeats: [{ everyUs: S, carriedBy: "messages" }] } as const;
    expect(evaluateScene(watched).metrics.unnoticedDeaths).toBe(0);
    expect(evaluateScene({ ...watched, subscribersDiedUs: 7.1 * S }).metrics.unnoticedDeaths).toBe(1);
    expect(evaluateScene({ ...watched, subscribersDiedUs: 6 * S }).metrics.unnoticedDeaths).toBeNull();
  });

  it("is undefined if no node dies", () => {
    expect(metrics).toMatchObject({ unnoticedDeaths: null, deathNoticeS: null, falseDeathNotices: null });
  });
});

describe("readings that oscillate around the limit", () => {
  // The limit is 60. Without reading 2 the estimate stays at 62, which is within the tolerance of 5 of the true 60.
  const metricsOf = ({ readings = [50, 62, 60, 70, 50, 50], delivered }) => {
    const samples = readings.map((value, k) => [k * S, value] as const);
    const updates = delivered.map((ordinal) => ({ ordinal, atUs: ordinal * S + 1000 }));
    return evaluateScene({ ...scene, durationUs: 6 * S, samples, received: [updates] }).metrics;
  };

  it("are two alarms, both detected if readings of both arrive, even if the end of the first is not reported", () => {
    expect(metricsOf({ delivered: [0, 1, 2, 3, 4] })).toMatchObject({ events: 2, missedEvents: 0, falseAlarms: 0 });
    expect(metricsOf({ delivered: [0, 1, 3, 4] })).toMatchObject({ events: 2, missedEvents: 0, falseAlarms: 0 });
  });

  it("are detected once if the estimate stays in alarm without updates", () => {
    expect(metricsOf({ delivered: [0, 1] })).toMatchObject({ events: 2, missedEvents: 1, falseAlarms: 0 });
  });

  it("are detected once if the estimate was wrong between the two alarms", () => {
    // Here the estimate stays at 70 while the truth is 50, beyond the tolerance.
    expect(metricsOf({ readings: [50, 70, 50, 70, 50, 50], delivered: [0, 1, 3, 4] })).toMatchObject({
      events: 2,
      missedEvents: 1,
    });
  });
});

describe("a sensor that is absent during an alarm", () => {
  /** 70 Hz at 3 s and 4 s, then nothing until 14 s. */
  const absent = ({ valueAfterGap, received }): Scene => ({
    ...scene,
    durationUs: 20 * S,
    samples: [
      [0, 50],
      [3 * S, 70],
      [4 * S, 70],
      [14 * S, valueAfterGap],
      [15 * S, 50],
      [16 * S, 50],
    ],
    received: [received],
  });
  const alarm = { ordinal: 1, atUs: 3.5 * S };
  const [SENSOR, MAX_EVENTS] = [0, 9];

  it("has one alarm if it is active before and after the gap, ending with the first normal reading", () => {
    const over = { ordinal: 4, atUs: 15.25 * S };
    const { metrics, trace } = evaluateScene(absent({ valueAfterGap: 70, received: [alarm, over] }));
    expect(metrics).toMatchObject({ events: 1, missedEvents: 0, falseAlarms: 0, staleAlarmS: { max: 0.25 } });
    expect(trace([SENSOR], MAX_EVENTS).events).toMatchObject([{ startS: 3, endS: 15 }]);
  });

  it("has an alarm until the gap starts if the first reading after it is normal", () => {
    const { metrics, trace } = evaluateScene(absent({ valueAfterGap: 50, received: [alarm] }));
    expect(metrics).toMatchObject({ events: 1, missedEvents: 0 });
    expect(trace([SENSOR], MAX_EVENTS).events).toMatchObject([{ startS: 3, endS: 5 }]);
    // No message reports the end of the alarm.
    // It stays raised from 5 s to the end of the run at 20 s.
    expect(metrics.staleAlarmS!.max).toBe(15);
  });

  it("has one event for two labelled windows separated only by the gap", () => {
    const windows = [
      [3 * S, 5 * S],
      [14 * S, 15 * S],
    ] as const;
    expect(evaluateScene({ ...absent({ valueAfterGap: 70, received: [] }), windows }).metrics.events).toBe(1);
  });
});

describe("an alarm that has ended", () => {
  const staleAlarm = (...updates: Scene["received"][number]) =>
    evaluateScene({ ...scene, received: [[received[0], received[1], ...updates]] }).metrics.staleAlarmS;

  it("stays raised until a message clears it, the next alarm begins, or the run ends", () => {
    // The alarm ends at 6 s, and stale times count from then.
    expect(metrics.staleAlarmS).toMatchObject({ count: 1, max: 0.5 });
    expect(staleAlarm()).toMatchObject({ max: 4 });
    // A heartbeat repeats the old value.
    expect(staleAlarm({ ordinal: 5, atUs: 7 * S, value: 70 }, { ordinal: 7, atUs: 8 * S })).toMatchObject({ max: 2 });
    // A new alarm at 8 s also ends the stale time.
    const samples = scene.samples.map(([atUs, value]) => [atUs, atUs === 8 * S ? 70 : value] as const);
    expect(evaluateScene({ ...scene, samples, received: [received.slice(0, 2)] }).metrics.staleAlarmS).toMatchObject({
      max: 2,
    });
  });

  it("has a stale time of 0 if the estimate cleared early, and none if the alarm lasts to the end of the run", () => {
    const early = { ordinal: 5, atUs: 5.5 * S, value: 50 };
    expect(staleAlarm(early)).toMatchObject({ count: 1, max: 0 });
    expect(evaluateScene({ ...scene, durationUs: 6 * S, received: [received.slice(0, 2)] }).metrics).toMatchObject({
      missedEvents: 0,
      staleAlarmS: null,
    });
    // Detected after its end: the stale time counts from the end of the alarm.
    const late = [received[0], { ordinal: 3, atUs: 6.5 * S }, { ordinal: 8, atUs: 8 * S }];
    expect(evaluateScene({ ...scene, received: [late] }).metrics.staleAlarmS).toMatchObject({ max: 2 });
  });
});

describe("a labelled window without an alarm rule", () => {
  const windows = [
    [3 * S, 6 * S],
    [8 * S, 9 * S],
  ] as const;
  /** The number of the two windows that stay undetected. */
  const unheard = (updates: Scene["received"][number], rules = {}) =>
    evaluateScene({ ...scene, windows, rules, received: [updates] }).metrics.unheardEvents;

  it("is detected by any timely reading taken within it, even an undecodable one", () => {
    expect(unheard([])).toBe(2);
    expect(unheard([{ ordinal: 5, atUs: 5.5 * S, value: Number.NaN }])).toBe(1);
    expect(unheard([{ ordinal: 5, atUs: 6.5 * S }])).toBe(2);
    expect(unheard([{ ordinal: 5, atUs: 6.5 * S }], { grace: S })).toBe(1);
    // Taken before the first window, between both, and after them.
    expect(unheard([2, 6, 9].map((ordinal) => ({ ordinal, atUs: ordinal * S })))).toBe(2);
  });

  it("has no unheardEvents if there is an alarm rule or if nothing is labelled", () => {
    expect(unheard([], scene.rules)).toBeNull();
    expect(evaluateScene({ ...scene, rules: {} }).metrics.unheardEvents).toBeNull();
  });
});

describe("a node death reported by a broker", () => {
  // The node dies at 7 s.
  const connectedAt = (seconds: number) => [seconds * S, true] as const;
  const lostAt = (seconds: number) => [seconds * S, false] as const;
  const dying = (statusUpdates: readonly (readonly [number, boolean])[], heartbeats: readonly Heartbeat[] = []) =>
    evaluateScene({ ...scene, diedUs: 7 * S, statusUpdates: [statusUpdates], heartbeats, isSink: false }).metrics;

  it("is detected when the subscriber receives the notice, which is a false notice for a live node", () => {
    const reported = dying([connectedAt(0), lostAt(2), connectedAt(3), lostAt(8), lostAt(9)]);
    expect(reported).toMatchObject({ unnoticedDeaths: 0, falseDeathNotices: 1, deathNoticeS: { count: 1, max: 1 } });
    // First, already reported lost at its death; then reported lost and reconnected before its death.
    expect(dying([lostAt(5)])).toMatchObject({ falseDeathNotices: 1, deathNoticeS: { max: 0 } });
    expect(dying([lostAt(5), connectedAt(6)])).toMatchObject({ unnoticedDeaths: 1, deathNoticeS: null });
  });

  it("is detected by timeout if that is earlier, and overlapping false notices count once", () => {
    const heartbeats = [{ everyUs: 2 * S, carriedBy: "messages" }] as const;
    // By timeout alone: a false notice between 3.5 s and 4 s, and the real one at 9.5 s.
    expect(dying([lostAt(9.9)], heartbeats)).toMatchObject({ falseDeathNotices: 1, deathNoticeS: { max: 2.5 } });
    expect(dying([lostAt(3.6), connectedAt(5)], heartbeats).falseDeathNotices).toBe(1);
    expect(dying([lostAt(5), connectedAt(6)], heartbeats).falseDeathNotices).toBe(2);
  });
});

describe("an undefined metric", () => {
  it("is null: detection without an alarm, comparison without a tolerance, events without a definition", () => {
    const bare = evaluateScene({ ...scene, rules: {} }).metrics;
    const nothing = { events: null, missedEvents: null, falseAlarms: null, detectionDelayS: null };
    expect(bare).toMatchObject({ ...nothing, aoiiS: null, changes: null, unfollowedChanges: null });
    expect(bare.aoiS!.mean).toBeCloseTo(2.15, 12);
    const labelled = evaluateScene({ ...scene, rules: {}, windows: [[3 * S, 6 * S]] }).metrics;
    expect(labelled).toMatchObject({ ...nothing, events: 1 });
  });

  it("is null if messages carry no value", () => {
    const oracle = [received.map((updates) => ({ ...updates, value: Number.NaN }))];
    const { metrics: valueless } = evaluateScene({ ...scene, received: oracle });
    expect(valueless).toMatchObject({ events: 1, missedEvents: null, falseAlarms: null, aoiiS: null, nrmse: null });
    expect(valueless.unknownShare).toBe(1);
    expect(valueless.aoiS!.mean).toBeCloseTo(2.15, 12);
    // A subscriber that received nothing has missed every event.
    expect(evaluateScene({ ...scene, received: [[]] }).metrics).toMatchObject({
      missedEvents: 1,
      falseAlarms: 0,
      nrmse: null,
    });
  });

  it("is null for the NRMSE of a constant signal, whose range is zero", () => {
    const samples = scene.samples.map(([atUs]) => [atUs, 50] as const);
    expect(evaluateScene({ ...scene, samples }).metrics).toMatchObject({ nrmse: null, events: 0, missedEvents: 0 });
  });
});
