// Properties of the metrics that compare a subscriber's estimate with the ground truth. A scene is one sensor's samples and the
// updates that each subscriber received; `scenes(n)` generates random ones with n subscribers. Times are in µs.
// AoI is the age of information, AoII the age of incorrect information; an `ordinal` is a sample's index.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { byArrival, recount } from "./instant-by-instant.ts";
import { evaluateScene, type Scene, type Update } from "./scene.ts";

const PERIOD = 5;
const US = 1e-6;

const alarm = fc.oneof(
  fc.record({ outside: fc.constant([3, 6]) }),
  fc.record({ rate: fc.record({ change: fc.integer({ min: 1, max: 5 }), within: fc.integer({ min: 1, max: 12 }) }) }),
) as unknown as fc.Arbitrary<never>;

/** Updates for some of the samples, each with its own delay, so that they may arrive out of order. */
function arrivals(values: readonly number[]): fc.Arbitrary<Update[]> {
  // A delay of −1 is a loss.
  const delay = fc.oneof(fc.integer({ min: 0, max: 3 }), fc.integer({ min: 0, max: 20 }), fc.constant(-1));
  return fc.array(delay, { minLength: values.length, maxLength: values.length }).map((delays) => {
    const updates = delays.map((late, ordinal) => ({ ordinal, atUs: ordinal * PERIOD + late, late }));
    const inTime = updates.filter(({ atUs, late }) => late >= 0 && atUs < values.length * PERIOD);
    return inTime.sort((a, b) => a.atUs - b.atUs || a.ordinal - b.ordinal);
  });
}

const scenes = (subscribers: number): fc.Arbitrary<Scene> =>
  fc.array(fc.integer({ min: 0, max: 9 }), { minLength: 1, maxLength: 16 }).chain((values) =>
    fc.record({
      durationUs: fc.constant(values.length * PERIOD),
      periodUs: fc.constant(PERIOD),
      samples: fc.constant(values.map((value, k) => [k * PERIOD, value] as const)),
      received: fc.array(arrivals(values), { minLength: subscribers, maxLength: subscribers }),
      rules: fc.record({ tolerance: fc.integer({ min: 0, max: 4 }), alarm, grace: fc.integer({ min: 0, max: 8 }) }),
    }),
  );

const sum = (values: readonly number[]) => values.reduce((all, one) => all + one, 0);
const mean = (values: readonly number[]) => (values.length === 0 ? null : sum(values) / values.length);

/** The metrics on which the evaluation and the brute-force recount differ. */
function differences(scene: Scene, isNewer?: typeof byArrival): string[] {
  const { metrics } = evaluateScene(scene);
  const counted = recount(scene, isNewer);
  // An age grows during each microsecond, so its mean is 0.5 µs above its initial value.
  const ramp = (age: number) => (age < 0 ? 0 : age + 0.5);
  const values = scene.samples.map(([, value]) => value);
  const range = Math.max(...values) - Math.min(...values);
  const hasError = counted.knownUs > 0 && range > 0;
  const pairs: [string, number | null | undefined, number | null][] = [
    ["events", metrics.events, counted.events],
    ["missedEvents", metrics.missedEvents, counted.missedEvents],
    ["falseAlarms", metrics.falseAlarms, counted.falseAlarms],
    ["detectionDelayS", metrics.detectionDelayS?.mean, toSeconds(mean(counted.delaysUs))],
    ["staleAlarmS", metrics.staleAlarmS?.mean, toSeconds(mean(counted.staleUs))],
    ["aoiS", metrics.aoiS?.mean, toSeconds(mean(counted.aoiUs.map(ramp)))],
    ["aoiS max", metrics.aoiS?.max, toSeconds(Math.max(...counted.aoiUs) + 1)],
    ["aoiiS", metrics.aoiiS?.mean, toSeconds(mean(counted.aoiiUs.map(ramp)))],
    ["aoiiS max", metrics.aoiiS?.max, toSeconds(Math.max(...counted.aoiiUs) + 1)],
    ["nrmse", metrics.nrmse, hasError ? Math.sqrt(counted.squareUs / counted.knownUs) / range : null],
    ["unknownShare", metrics.unknownShare, 1 - counted.knownUs / scene.durationUs],
    ["changes", metrics.changes, counted.changes],
    ["unfollowedChanges", metrics.unfollowedChanges, counted.changes - counted.followedUs.length],
    ["changeLatencyS", metrics.changeLatencyS?.mean, toSeconds(mean(counted.followedUs))],
  ];
  return pairs.filter(([, found, expected]) => !isNear(found ?? null, expected)).map(([name]) => name);
}

function toSeconds(us: number | null): number | null {
  return us === null ? null : us * US;
}

function isNear(a: number | null, b: number | null): boolean {
  return a === null || b === null ? a === b : Math.abs(a - b) <= 1e-9 * Math.max(1e-6, Math.abs(a), Math.abs(b));
}

describe("the evaluation of estimates", () => {
  it("matches a brute-force recount of every instant", async () => {
    await fc.assert(
      fc.property(scenes(1), (scene) => {
        expect(differences(scene)).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  it("differs from a deliberately faulty recount that uses the last update to arrive instead of the newest", async () => {
    const found = (await fc.sample(scenes(1), 300)).flatMap((scene) => differences(scene, byArrival));
    for (const name of ["missedEvents", "staleAlarmS", "aoiS", "aoiiS", "nrmse", "changes"])
      expect(found).toContain(name);
  });

  it("finds no errors on a lossless channel without delay", async () => {
    const perfect = (scene: Scene): Scene => ({
      ...scene,
      received: [scene.samples.map(([atUs], ordinal) => ({ ordinal, atUs }))],
    });
    const errors = (scene: Scene) => {
      const { missedEvents, falseAlarms, aoiiS, nrmse, changes, unknownShare } = evaluateScene(scene).metrics;
      return { missedEvents, falseAlarms, maxAoiiS: aoiiS!.max, nrmse: nrmse ?? 0, changes, unknownShare };
    };
    await fc.assert(
      fc.property(scenes(1), (scene) => {
        expect(errors(perfect(scene))).toEqual({
          missedEvents: 0,
          falseAlarms: 0,
          maxAoiiS: 0,
          nrmse: 0,
          changes: 0,
          unknownShare: 0,
        });
      }),
    );
    // Control: a channel with delay does produce errors.
    const hasErrors = (scene: Scene) => Object.values(errors(scene)).some((error) => Number(error) > 0);
    expect((await fc.sample(scenes(1), 50)).some(hasErrors)).toBe(true);
  });

  it("never gives a lower age of information if a message is removed", async () => {
    const ages = (scene: Scene, without: number) => {
      const reduced = {
        ...scene,
        received: scene.received.map((updates) => updates.filter(({ ordinal }) => ordinal !== without)),
      };
      return [evaluateScene(scene).metrics.aoiS!, evaluateScene(reduced).metrics.aoiS!] as const;
    };
    const scene = fc.tuple(scenes(1), fc.nat(15));
    await fc.assert(
      fc.property(scene, ([all, without]) => {
        const [complete, reduced] = ages(all, without);
        for (const part of ["mean", "p50", "p90", "p99", "max"] as const)
          expect(reduced[part]).toBeGreaterThanOrEqual(complete[part] - 1e-12);
      }),
    );
    const isOlder = (await fc.sample(scene, 100)).some(([all, without]) => {
      const [complete, reduced] = ages(all, without);
      return reduced.mean > complete.mean;
    });
    expect(isOlder).toBe(true);
  });

  it("does not depend on the order of subscribers, and sums over them", async () => {
    const counts = (scene: Scene) => {
      const { events, missedEvents, falseAlarms, changes, aoiS, nrmse } = evaluateScene({
        ...scene,
        isSink: false,
      }).metrics;
      // Rounded, because the order of summation changes the last digits.
      const [meanAoiUs, medianAoiUs, error] = [aoiS!.mean * 1e6, aoiS!.p50 * 1e6, nrmse ?? -1].map((value) =>
        Number(value.toPrecision(10)),
      );
      return { events, missedEvents, falseAlarms, changes, meanAoiUs, medianAoiUs, error };
    };
    await fc.assert(
      fc.property(scenes(3), (scene) => {
        const [a, b, c] = scene.received;
        expect(counts({ ...scene, received: [c, a, b] })).toEqual(counts(scene));
        const alone = scene.received.map(
          (received) => evaluateScene({ ...scene, received: [received] }).metrics.missedEvents!,
        );
        const together = evaluateScene(scene);
        expect(together.metrics.missedEvents).toBe(sum(alone));
        expect(together.metrics.missedEvents).toBeLessThanOrEqual(together.metrics.events!);
        expect(together.missedEvents[0]).toBe(together.metrics.missedEvents);
      }),
    );
  });

  it("detects a death 1.5 heartbeat intervals after the last message, never before the death", async () => {
    const dying = fc.record({ scene: scenes(1), died: fc.nat(80), every: fc.integer({ min: 1, max: 20 }) });
    const noticed = (scene: Scene, died: number, every: number) => {
      const diedUs = Math.min(died, scene.durationUs);
      // A dead node sends nothing.
      const received = [scene.received[0].filter(({ ordinal }) => ordinal * PERIOD < diedUs)];
      const heartbeats = [{ everyUs: every, carriedBy: "messages" }] as const;
      const { metrics } = evaluateScene({ ...scene, received, diedUs, heartbeats });
      // A late, outdated update does not count as a heartbeat.
      const updates = received[0].filter(({ ordinal }, i) =>
        received[0].slice(0, i).every((one) => one.ordinal < ordinal),
      );
      const lastUs = updates.at(-1)?.atUs ?? 0;
      const atUs = Math.max(diedUs, lastUs + 1.5 * every);
      return { metrics, delayUs: diedUs < scene.durationUs && atUs <= scene.durationUs ? atUs - diedUs : null, diedUs };
    };
    await fc.assert(
      fc.property(dying, ({ scene, died, every }) => {
        const { metrics, delayUs, diedUs } = noticed(scene, died, every);
        expect(isNear(metrics.deathNoticeS?.mean ?? null, toSeconds(delayUs))).toBe(true);
        expect(metrics.deathNoticeS?.mean ?? 0).toBeGreaterThanOrEqual(0);
        if (diedUs < scene.durationUs) expect(metrics.unnoticedDeaths).toBe(delayUs === null ? 1 : 0);
      }),
    );
    // Both outcomes occur.
    const found = (await fc.sample(dying, 200)).map(({ scene, died, every }) => noticed(scene, died, every).delayUs);
    expect(found.filter((delay) => delay === null).length).toBeGreaterThan(10);
    expect(found.filter((delay) => delay !== null).length).toBeGreaterThan(10);
  });

  it("lists in the trace the events that it counts", async () => {
    await fc.assert(
      fc.property(scenes(1), (scene) => {
        const evaluated = evaluateScene(scene);
        const { events } = evaluated.trace([0], 1000);
        expect(events.length).toBe(evaluated.metrics.events);
        expect(events.filter(({ isDetected }) => !isDetected).length).toBe(evaluated.metrics.missedEvents);
      }),
      { numRuns: 50 },
    );
  });
});
