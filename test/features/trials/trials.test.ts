// The trials of `run --try`, through the library.
import { afterEach, describe, expect, it, vi } from "vitest";
import type { Parameter, Parameters } from "../../../models/base/parameters.ts";
import mine from "../../../scenarios/own/my-protocol.ts";
import { simulation, toOpenedRun } from "../../../src/features/simulation/index.ts";
import { CHANGES, CHANGES_BY_DIAGNOSTIC, CHANGES_BY_PATH, type Change } from "../../../src/features/trials/changes.ts";
import { simulateTrialsInParallel } from "../../../src/features/trials/index.ts";
import { trialRounds } from "../../../src/features/trials/trial-rounds.ts";
import { loadScenario, type ProtocolTrials, renderTable, run } from "../../../src/index.ts";
import { simulateJob } from "../../../src/platform/node/simulate-job.ts";
import { poolThreads } from "../../../src/platform/node/thread-pool.ts";
import { handleJob, type WorkerJob } from "../../../src/platform/node/worker-job.ts";
import { runToEnd } from "../../../src/run/base/slices.ts";
import { scenarioDescription } from "../../../src/scenario/description.ts";
import { EVENT_LIMIT_MIN } from "../../../src/study/event-limit.ts";
import type { TrialJob } from "../../../src/study/job.ts";
import { trialAnswers } from "../../../src/views/run/trial-table.ts";
import { threadHere } from "../../support/threads-here.ts";

afterEach(() => vi.restoreAllMocks());

const tried = (text: string, ...set: readonly string[]) =>
  run(loadScenario({ text }, { set }), { withTrials: true }).result;
const rowOf = ({ rows }: ProtocolTrials, start: string) => rows.find(({ set }) => set[0].startsWith(start))!;

/** Each node broadcasts to its neighbours over lossy links, so a higher hop limit floods the grid. */
const NEIGHBOURS = `duration: 1 min
nodes: { count: 49 }
topology: { kind: grid, link: { loss: 30 % } }
traffic: { kind: periodic, every: 4 s, size: 20 B }
audience: { who: all, hops: 1 }
protocols: { p: { kind: send-all, route: flood, ttl: 1 } }`;

const LISTENING = `duration: 1 min
warmup: 15 s
nodes: { count: 4, board: esp32, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: wifi, sleep: off }
battery: li-ion-18650
traffic: { kind: periodic, every: 5 s, size: 200 B }
audience: { who: all, hops: 1 }
protocols: { p: { kind: send-all, route: flood, ttl: 1 } }`;

const EPISODES = `duration: 30 min
nodes: { count: 4, placement: { kind: line, spacing: 20 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: episodes, every: 20 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 5 min, lasts: 1 min, magnitude: [15 Hz, 20 Hz] } }
encoder: { kind: level-hdc, dimensions: 64, range: [20 Hz, 80 Hz] }
audience: { who: sink, tolerance: 6 Hz, alarm: { outside: [40 Hz, 60 Hz] } }
protocols: { p: { kind: deadband, delta: 40 Hz } }`;

it("stops a trial that floods the network, and lists it", () => {
  const result = tried(NEIGHBOURS);
  const [trials] = result.trials!;
  const stopped = trials.rows.filter(({ status }) => status !== "finished");
  expect(stopped).toMatchObject([{ set: [expect.stringMatching(/^protocols\.p\.ttl=/)], status: "stopped" }]);
  expect(renderTable(result)).toContain(stopped[0].set[0]);
  const pasted = run(loadScenario({ text: NEIGHBOURS }, { set: stopped[0].set })).result;
  expect(pasted.protocols.p.metrics.bytesOnAir).toBeGreaterThan(8 * result.protocols.p.metrics.bytesOnAir);
});

it("marks a longer life that delivers nothing, and puts it behind the rows that do the job", () => {
  const [trials] = tried(LISTENING, "verdict={ require: [lifetime >= 1 year, p90 latency <= 1 us] }").trials!;
  const asleep = rowOf(trials, "radio.sleep=deep");
  expect([asleep.objection, asleep.metrics!.deliveryRatio]).toEqual(["pdr", 0]);
  const objections = trials.rows.filter(({ isLighter }) => !isLighter).map(({ objection }) => objection !== undefined);
  expect(objections).toEqual(objections.toSorted());
  expect(rowOf(trials, "traffic.every").objection).toBeUndefined();
});

it("shows the denominators of the PDR and of the missed alarms, which rarer samples lower", () => {
  const result = tried(EPISODES, "protocols.p.delta=2 Hz", "verdict={ require: [lifetime >= 90 years] }");
  const [{ columns, groups }] = trialAnswers(result)[0].tables;
  const rarer = rowOf(result.trials![0], "sensor.every=");
  const { cells } = groups.flatMap(({ rows }) => rows).find(({ label }) => label === rarer.label)!;
  expect(rarer.metrics!.events).toBeLessThan(result.protocols.p.metrics.events!);
  for (const metric of ["settledDeliveries", "events"] as const)
    expect(cells[columns.findIndex(({ id }) => id === metric)]).toMatchObject({ value: rarer.metrics![metric] });
});

it("tries more broadcast cells where RPL forms too slowly on TSCH", () => {
  const result = tried(`duration: 20 min
nodes: { count: 4 }
topology: line
routing: rpl
radio: { kind: ieee802154, listening: { kind: tsch, schedule: { kind: orchestra, broadcastSlotframe: 9839 } } }
traffic: { kind: periodic, every: 20 s, size: 20 B }
verdict: { require: [pdr >= 99 %] }
protocols: { p: { kind: send-all, rpl: { start: cold } } }`);
  const shorter = rowOf(result.trials![0], "radio.listening.schedule.broadcastSlotframe=");
  expect(shorter.metrics!.deliveryRatio).toBeGreaterThan(result.protocols.p.metrics.deliveryRatio!);
});

it("leaves out a change that the set-up refuses", () => {
  const opened = loadScenario({ text: NEIGHBOURS });
  const { result, kernelEvents } = runToEnd(simulation(toOpenedRun(opened.request, opened)));
  const unknownNode = "faults=[{ who: [node-99], at: 1 s }]";
  const requestWith = (set: readonly string[]) => ({ ...opened.request, set: [...set, unknownNode] });
  const rounds = trialRounds({ opened, result, kernelEvents, requestWith });
  rounds.next();
  const jobs = rounds.next([]).value as readonly TrialJob[];
  expect(jobs.length).toBeGreaterThan(0);
  expect(rounds.next(jobs.map((job) => simulateJob(job).outcome)).value).toMatchObject([{ rows: [] }]);
});

it("tries a protocol that a program passes as an object", () => {
  const load = (set: readonly string[]) =>
    loadScenario(
      { text: EPISODES },
      { protocols: { mine }, set: ["duration=5 min", "expect=[mine: lifetime >= 90 years]", ...set] },
    );
  const { rows } = run(load([]), { withTrials: true }).result.trials!.find(({ protocol }) => protocol === "mine")!;
  expect(new Set(rows.map(({ status }) => status))).toEqual(new Set(["finished"]));
  expect(run(load(rows[0].set)).result.protocols.mine.metrics).toEqual(rows[0].metrics);
});

it("has the same limit on events whether the run or a job counts them", () => {
  const opened = loadScenario({ text: NEIGHBOURS }, { set: ["protocols.q={ kind: send-all, route: flood, ttl: 2 }"] });
  const { result, kernelEvents } = runToEnd(simulation(toOpenedRun(opened.request, opened)));
  const requestWith = (set: readonly string[]) => ({ ...opened.request, set: [...opened.request.set, ...set] });
  const limitsWith = (known: ReadonlyMap<string, number>) => {
    const rounds = trialRounds({ opened, result, kernelEvents: known, requestWith });
    const counting = rounds.next().value as readonly TrialJob[];
    const jobs = rounds.next(counting.map((job) => simulateJob(job).outcome)).value as readonly TrialJob[];
    return { repeated: counting.length, limits: jobs.map(({ eventLimit }) => eventLimit) };
  };
  const { repeated, limits } = limitsWith(new Map());
  expect(repeated).toBeGreaterThan(0);
  expect(Math.min(...limits)).toBeGreaterThan(EVENT_LIMIT_MIN);
  expect(limitsWith(kernelEvents)).toEqual({ repeated: 0, limits });
});

describe("gives the same rows", () => {
  const loaded = loadScenario({ text: NEIGHBOURS });
  const { trials, ...result } = tried(NEIGHBOURS);
  const requestWith = (set: readonly string[]) => ({ ...loaded.request, set });
  const inParallel = (workers: number, onProgress = (_: number) => {}) =>
    simulateTrialsInParallel(
      { opened: loaded, result, kernelEvents: new Map(), requestWith },
      { workers, threadCostS: -1, jobS: 0 },
      onProgress,
    );

  it.each([1, 3])("with %i workers", async (workers) => {
    const begin = vi
      .spyOn(poolThreads, "begin")
      .mockImplementation(() => threadHere((job: WorkerJob, reply) => reply(handleJob(job))));
    const progress: number[] = [];
    expect(await inParallel(workers, (done) => progress.push(done))).toEqual(trials);
    expect(begin).toHaveBeenCalledTimes(workers - 1);
    expect(progress.at(-1)).toBe(1);
  });

  it("except for the trial of a thread that dies, which is listed as failed", async () => {
    vi.spyOn(poolThreads, "begin").mockImplementation(() =>
      threadHere(() => {
        throw new Error("out of memory");
      }),
    );
    const [{ rows }] = await inParallel(2);
    expect(rows).toHaveLength(trials![0].rows.length);
    expect(rows.some(({ status, failure }) => status === "failed" && failure!.includes("out of memory"))).toBe(true);
  });
});

describe("finds a change for", () => {
  it("missed alarms", () => {
    const result = tried(EPISODES);
    const [{ goals, rows }] = result.trials!;
    expect(goals).toEqual(["missedAlarms"]);
    expect(rows[0].set[0]).toMatch(/^protocols\.p\.delta=/);
    expect(rows[0].metrics!.missedEvents).toBeLessThan(result.protocols.p.metrics.missedEvents! / 2);
  });

  it("a missed limit on latency", () => {
    const slow = [
      "protocols.p.delta=2 Hz",
      "radio.listening={ kind: lpl, interval: 1 s }",
      "nodes.placement.spacing=45 m",
    ];
    const [trials] = tried(EPISODES, ...slow, "verdict={ require: [p90 latency <= 500 ms] }").trials!;
    expect(rowOf(trials, "radio.listening.interval=").metrics!.latencyS!.p90).toBeLessThan(0.5);
  });

  it("a hop limit below the length of the paths", () => {
    const flood = "protocols.p={ kind: send-all, route: flood, ttl: 1 }";
    const result = tried(EPISODES, flood, "nodes.placement.spacing=45 m", "audience.who=all", "duration=5 min");
    const { values } = result.diagnostics!.find(({ code }) => code === "ttl-too-low")!;
    expect(result.trials![0].rows.map(({ label }) => label)).toContain(`protocols.p.ttl=${values.hops}`);
  });

  it("a relay's outage", () => {
    const [trials] = tried(`duration: 15 min
nodes: { count: 10, placement: { kind: line, spacing: 25 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
traffic: { kind: periodic, every: 30 s, size: 24 B }
faults: [{ who: [node-2, node-4], at: 3 min }]
routing: known
protocols: [coap]`).trials!;
    expect(rowOf(trials, "routing=rpl").metrics!.deliveryRatio).toBeGreaterThan(0.9);
  });

  it("a panel that is too small", () => {
    const solar = "battery={ kind: linear, capacity: 4 mAh, solar: { panel: 1 mW, latitude: 48, clearness: 50 % } }";
    const result = tried(
      EPISODES,
      solar,
      "protocols.p.delta=2 Hz",
      "duration=2 d",
      "sensor.every=10 min",
      "nodes.count=2",
    );
    for (const path of ["battery.capacity", "battery.solar.panel"])
      expect(rowOf(result.trials![0], path).metrics!.lifeDays!.firstDead).toBeGreaterThan(
        1.5 * result.protocols.p.metrics.lifeDays!.firstDead,
      );
  });

  it("an alignment that does not end", () => {
    const aligning = "protocols.p={ kind: resonance, threshold: 0.1, alignment: { anchors: 128 } }";
    const result = tried(EPISODES, aligning, "duration=20 s", "radio.listening={ kind: lpl, interval: 1 s }");
    expect(result.protocols.p.metrics.alignedShare).toBe(0);
    expect(rowOf(result.trials![0], "protocols.p.alignment.preloaded=").metrics!.alignedShare).toBe(1);
  });

  it("phases that do not lock", () => {
    const locking = "protocols.p={ kind: resonance, threshold: 0.1, phase: { coupling: root } }";
    const result = tried(EPISODES, locking, "audience.who=all", "nodes.gateways=0", "duration=10 min");
    const [{ goals, rows }] = result.trials!;
    expect(goals[0]).toBe("lockedShare");
    expect(rows[0].metrics!.lockedShare).toBeGreaterThan(result.protocols.p.metrics.lockedShare ?? 0);
  });

  it("semantic deduplication that drops other nodes' alarms", () => {
    const [trials] = tried(EPISODES, "protocols.p={ kind: resonance, threshold: 0.1, semanticDedup: 16, route: flood }")
      .trials!;
    expect(trials.rows[0]).toMatchObject({ set: ["protocols.p.semanticDedup=0"], metrics: { missedEvents: 0 } });
  });

  it("a message that needs a computed MTU and queue at once", () => {
    const result = tried(
      EPISODES,
      "protocols.p={ kind: resonance, threshold: 0.1, vector: float32 }",
      "encoder.dimensions=384",
      "radio.queue=8",
      "duration=10 min",
    );
    const { values } = result.diagnostics!.find(({ code }) => code === "oversized-messages")!;
    const row = rowOf(result.trials![0], "radio.mtu=");
    expect(row.set).toEqual([`radio.mtu=${values.advisedMtuBytes}B`, `radio.queue=${values.advisedQueueFrames}`]);
    expect(row.metrics!.deliveryRatio).toBeGreaterThan(result.protocols.p.metrics.deliveryRatio! + 0.5);
  });
});

/** The sets of settings within one setting, for each of its kinds or forms. */
function membersOf(parameter: Parameter): readonly Parameters[] {
  if (parameter.type === "group") return [parameter.members];
  if (parameter.type === "one-of") return parameter.options.flatMap(membersOf);
  return parameter.type === "variant" ? Object.values(parameter.catalogue).map(({ parameters }) => parameters) : [];
}

function hasPath(sets: readonly Parameters[], [key, ...rest]: readonly string[]): boolean {
  return sets.some((members) => key in members && (rest.length === 0 || hasPath(membersOf(members[key]), rest)));
}

it("lists only settings that exist, since a misspelt one would drop out silently", () => {
  const { settings, protocol } = scenarioDescription;
  const exists = (path: string) => hasPath([{ ...settings, "*": protocol }], path.replace(/\.kind$/, "").split("."));
  const changes: Change[] = [
    ...Object.values(CHANGES),
    ...Object.values(CHANGES_BY_DIAGNOSTIC),
    CHANGES_BY_PATH,
  ].flat();
  expect(changes.flatMap((one) => ("path" in one && !exists(one.path) ? one.path : []))).toEqual([]);
  expect(exists("radio.listening.intervall")).toBe(false);
});

describe("a site that misses its limit on latency", () => {
  const set = [
    "radio.listening={ kind: lpl, interval: 1 s }",
    "nodes.placement.spacing=40 m",
    "battery=cr2032",
    "protocols.p.delta=6 Hz",
    "verdict={ require: [p90 latency <= 100 ms] }",
  ];

  it("marks the rows that more than halve the lifetime, and puts them behind the others", () => {
    const result = tried(EPISODES, ...set);
    const rows = result.trials![0].rows.filter(({ isLighter, objection }) => !isLighter && !objection);
    const halves = rows.map(
      ({ metrics }) => metrics!.lifeDays.firstDead < result.protocols.p.metrics.lifeDays.firstDead / 2,
    );
    expect(rows.map(({ halvesLifetime }) => halvesLifetime === true)).toEqual(halves);
    expect([...new Set(halves)]).toEqual([false, true]);
    expect(rowOf(result.trials![0], "radio.listening=always-on").halvesLifetime).toBe(true);
  });

  it("repeats the unchanged protocol on another seed, as a run with that seed does", () => {
    const result = tried(EPISODES, ...set);
    const { otherSeed } = result.trials![0];
    const { digest, metrics } = run(loadScenario({ text: EPISODES }, { set, seed: otherSeed!.seed })).result.protocols
      .p;
    expect(otherSeed).toMatchObject({ digest, metrics: { energyJ: metrics.energyJ } });
    expect(digest).not.toBe(result.protocols.p.digest);
    expect(trialAnswers(result)[0].tables[0].groups[0].rows.length).toBeGreaterThan(2);
  });
});
