// The search on made-up problems whose optimum is known.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { searchSettings } from "../../../src/study/search/pattern-search.ts";

const VALUE_COUNT = 61;
const valueAtIndex = (index) => 10 ** (index / 20);

/** The objective grows with a parameter that adds latency. A mode scales both. */
function problemOf({ limit, modes, start = 20, budget = 5000, invalidMode = -1 }) {
  const seen = new Map();
  const parameters = [
    {
      name: "interval",
      patches: Array.from({ length: VALUE_COUNT }, (_, index) => ({ interval: valueAtIndex(index) })),
      start,
      tradeOff: { spends: "latency", elasticity: 1 },
    },
    { name: "mode", patches: modes.map((_, mode) => ({ mode })), start: 0, isUnordered: true },
  ];
  const scoreOf = ({ interval, mode }) => {
    const objective = interval * modes[mode].gain;
    return { gain: Math.log(objective), objective, loads: [(interval * modes[mode].latency) / limit], margins: [0] };
  };
  const problem = {
    parameters,
    spent: ["latency"],
    seeds: 8,
    budget,
    async measure(settings, seeds) {
      if (settings.mode === invalidMode) return undefined;
      const key = JSON.stringify(settings);
      seen.set(key, Math.max(seeds, seen.get(key) ?? 0));
      const score = scoreOf(settings);
      return { ...score, gainsBySeed: Array(seeds).fill(score.gain) };
    },
    runsSpent: () => [...seen.values()].reduce((sum, seeds) => sum + seeds, 0),
  };
  const all = parameters[0].patches.flatMap((index) => modes.map((_, mode) => scoreOf({ ...index, mode })));
  return {
    problem,
    scoreOf,
    best: Math.max(...all.filter(({ loads }) => loads[0] <= 1).map(({ objective }) => objective)),
  };
}

const ONE_MODE = [{ gain: 1, latency: 1 }];
const limits = fc.double({ min: 3, max: 900, noNaN: true });
const starts = fc.integer({ min: 10, max: 40 });

describe("the pattern search", () => {
  it("ends on the last value within the limit, from either side", async () => {
    await fc.assert(
      fc.property(limits, starts, async (limit, start) => {
        const { problem, scoreOf, best } = problemOf({ limit, start, modes: ONE_MODE });
        const { settings, steps, isBudgetSpent } = await searchSettings(problem);
        expect(scoreOf(settings).objective).toBe(best);
        expect([steps.at(-1).hasMargin, isBudgetSpent]).toEqual([true, false]);
      }),
    );
  });

  it.each([
    ["is clearly better", { gain: 3, latency: 1 }, true],
    ["gains little", { gain: 1.02, latency: 1 }, false],
    ["misses a limit too", { gain: 3, latency: 1000 }, false],
  ])("never chooses a vetoed mode that %s, and reports it only in the first case", async (_, vetoed, isReported) => {
    const { problem } = problemOf({ limit: 10.5, modes: [...ONE_MODE, vetoed] });
    const veto = { cause: "cut-off", nodes: ["node-3"], struckSeeds: 1 };
    const { settings, refused } = await searchSettings({
      ...problem,
      async measure(settings, seeds) {
        const score = await problem.measure(settings, seeds);
        const refusal = settings.mode === 1 ? { veto, constraint: 1 } : undefined;
        return { ...score, refusal, loads: [...score.loads, refusal ? 4 : 0], margins: [0, 0] };
      },
    });
    expect(settings.mode).toBe(0);
    expect(refused && { mode: refused.settings.mode, veto: refused.veto }).toEqual(
      isReported ? { mode: 1, veto } : undefined,
    );
  });

  it("gives further seeds to a mode that is far better on all but its first", async () => {
    const { settings } = await searchSettings({
      parameters: [{ name: "mode", patches: [{ mode: 0 }, { mode: 1 }], start: 0, isUnordered: true }],
      ...{ spent: [], seeds: 12, budget: 500, runsSpent: () => 0 },
      async measure({ mode }, seeds) {
        const gains = Array.from({ length: seeds }, (_, seed) => mode * (seed === 0 ? -1.2 : 0.8));
        const gain = gains.reduce((a, b) => a + b) / seeds;
        return { gain, gainsBySeed: gains, objective: gain, loads: [], margins: [] };
      },
    });
    expect(settings.mode).toBe(1);
  });

  it("repairs a good mode with a value and the timeout that it needs, before it takes a poor mode", async () => {
    const parameters = [
      { name: "mode", patches: [{ mode: "asleep" }, { mode: "checking" }], start: 0, isUnordered: true },
      { name: "qos", patches: [{ qos: -1 }, { qos: 0 }, { qos: 1 }], start: 0 },
      {
        name: "retry",
        patches: [{ retry: 10 }, { retry: 30 }, { retry: 120 }],
        start: 2,
        when: ({ qos }) => qos === 1,
      },
    ];
    const { settings } = await searchSettings({
      ...{ parameters, spent: [], seeds: 8, budget: 500, runsSpent: () => 0 },
      async measure({ mode, qos, retry }, seeds) {
        const gain = (mode === "asleep" ? 0.6 : 0) - (qos + 1) / 50;
        const load = mode === "checking" || retry === 10 ? 0.5 : qos === 1 ? 3 : 2;
        return { gain, gainsBySeed: Array(seeds).fill(gain), objective: gain, loads: [load], margins: [0] };
      },
    });
    expect(settings).toEqual({ mode: "asleep", qos: 1, retry: 10 });
  });

  it.each([
    ["keeps a mode that trails within the noise of its first seeds", [-0.5, 0.3, -0.1], 1],
    ["drops one that trails as far on each of them (negative control)", [-0.1, -0.1, -0.1], 0],
  ])("%s", async (_, first, chosen) => {
    const { settings } = await searchSettings({
      parameters: [{ name: "mode", patches: [{ mode: 0 }, { mode: 1 }], start: 0, isUnordered: true }],
      ...{ spent: [], seeds: 24, budget: 500, runsSpent: () => 0 },
      async measure({ mode }, seeds) {
        const gains = Array.from({ length: seeds }, (_, seed) => mode * (first[seed] ?? 0.4));
        const gain = gains.reduce((a, b) => a + b) / seeds;
        return { gain, gainsBySeed: gains, objective: gain, loads: [], margins: [] };
      },
    });
    expect(settings.mode).toBe(chosen);
  });

  it("tries a mode that cuts off nodes at a lower power at the starting power too", async () => {
    const parameters = [
      { name: "power", patches: [{ power: 0 }, { power: 8 }], start: 1, setsRange: true },
      { name: "mode", patches: [{ mode: "relays" }, { mode: "asleep" }], start: 0, isUnordered: true },
    ];
    const { settings } = await searchSettings({
      ...{ parameters, spent: [], seeds: 16, budget: 500, runsSpent: () => 0 },
      async measure({ power, mode }, seeds) {
        // Sleep gains nothing on the first seed, so it loses the race of the modes.
        const gains = Array.from(
          { length: seeds },
          (_, seed) => (mode === "asleep" ? Math.min(1, seed) : 0) - power / 40,
        );
        const gain = gains.reduce((a, b) => a + b) / seeds;
        const refusal = mode === "asleep" && power === 0 ? { veto: { cause: "cut-off" }, constraint: 0 } : undefined;
        return { gain, gainsBySeed: gains, objective: gain, loads: [refusal ? 4 : 0], margins: [0], refusal };
      },
    });
    expect(settings).toEqual({ power: 8, mode: "asleep" });
  });

  it.each([
    [["radio.listening"], false],
    [["radio.leaves"], true],
  ])("walks the ladder of a mode only if a node uses it: %j", async (unusedModes, isWalked) => {
    const { problem } = problemOf({ limit: 100, modes: ONE_MODE });
    await searchSettings({
      ...problem,
      parameters: problem.parameters.map((one) => ({ ...one, name: `radio.listening.${one.name}` })),
      measure: async (...request) => ({ ...(await problem.measure(...request)), unusedModes }),
    });
    expect(problem.runsSpent() > problem.seeds).toBe(isWalked);
  });

  it("takes a step that only frees a limit, by raising its trade-off parameter", async () => {
    const modes = [...ONE_MODE, { gain: 0.9, latency: 0.5 }];
    const { problem, scoreOf, best } = problemOf({ limit: 100, modes });
    expect(scoreOf((await searchSettings(problem)).settings).objective).toBe(best);
    // Without knowing which limit the parameter affects, it stays in the first mode.
    const blind = problemOf({ limit: 100, modes });
    expect((await searchSettings({ ...blind.problem, spent: [undefined] })).settings.mode).toBe(0);
  });

  it("takes back a step that only the choosing seeds show to break a limit", async () => {
    const modes = [...ONE_MODE, { gain: 1.1, latency: 1 }];
    const { problem, scoreOf } = problemOf({ limit: 100, modes });
    const measure = async (settings, seeds) => {
      const score = await problem.measure(settings, seeds);
      const isBroken = settings.mode === 1 && seeds === problem.seeds;
      return { ...score, loads: score.loads.map((load) => (isBroken ? 2 * load : load)) };
    };
    const { settings } = await searchSettings({ ...problem, measure });
    expect([settings.mode, scoreOf(settings).objective]).toEqual([0, 100]);
  });

  it("gives up any gain for a mean within the limit", async () => {
    const parameters = [{ name: "days", patches: [{ days: 60 }, { days: 120 }], start: 1 }];
    const measure = async ({ days }, seeds) => {
      const gain = Math.log(days);
      return { gain, gainsBySeed: Array(seeds).fill(gain), objective: days, loads: [days / 118], margins: [0] };
    };
    const problem = { parameters, spent: [undefined], seeds: 8, budget: 100, measure, runsSpent: () => 0 };
    expect((await searchSettings(problem)).settings).toEqual({ days: 60 });
  });

  it("mends a mode by its own setting before it gives the mode up", async () => {
    const parameters = [
      { name: "mode", patches: [{ mode: "waits" }, { mode: "plain" }], start: 0, isUnordered: true },
      { name: "wait", patches: [{ wait: 1 }, { wait: 3 }], start: 1, when: ({ mode }) => mode === "waits" },
    ];
    const measure = async ({ mode, wait = 0 }, seeds) => {
      const objective = mode === "waits" ? 2 : 1;
      return {
        gain: Math.log(objective),
        gainsBySeed: Array(seeds).fill(Math.log(objective)),
        objective,
        loads: [wait / 2],
        margins: [0],
      };
    };
    const problem = { parameters, spent: ["latency"], seeds: 8, budget: 100, measure, runsSpent: () => 0 };
    expect((await searchSettings(problem)).settings).toEqual({ mode: "waits", wait: 1 });
  });

  it("returns to an earlier leader if the screened one fails on a later seed", async () => {
    const { problem, scoreOf } = problemOf({ limit: 100, modes: [...ONE_MODE, { gain: 2, latency: 1 }] });
    const failed = new Set();
    // As in a sweep, a setting that has failed once has no result on any number of seeds.
    const measure = async (settings, seeds) => {
      if (settings.mode === 1 && seeds === problem.seeds) failed.add(settings.interval);
      return settings.mode === 1 && failed.has(settings.interval) ? undefined : problem.measure(settings, seeds);
    };
    const { settings } = await searchSettings({ ...problem, measure });
    expect([failed.size > 0, settings.mode, scoreOf(settings).objective]).toEqual([true, 0, 100]);
  });

  it("crosses values that all give the same result", async () => {
    const { problem, scoreOf } = problemOf({ limit: 100, modes: ONE_MODE });
    const quantise = ({ interval, mode }) => ({ interval: 2 ** Math.floor(Math.log2(interval)), mode });
    const measure = (settings, seeds) => problem.measure(quantise(settings), seeds);
    const { settings } = await searchSettings({ ...problem, measure });
    expect(scoreOf(quantise(settings)).objective).toBe(64);
  });

  it("passes over invalid settings", async () => {
    const modes = [...ONE_MODE, { gain: 9, latency: 1 }, { gain: 2, latency: 1 }];
    expect((await searchSettings(problemOf({ limit: 100, modes, invalidMode: 1 }).problem)).settings.mode).toBe(2);
  });

  /** Searches one ladder without constraints, and returns the choice and the most seeds that each value got. */
  async function searchLadder(length, gainOf) {
    const seedsRun = [];
    const parameters = [{ name: "x", patches: Array.from({ length }, (_, x) => ({ x })), start: 0 }];
    const measure = async ({ x }, seeds) => {
      seedsRun[x] = Math.max(seeds, seedsRun[x] ?? 0);
      const gainsBySeed = Array.from({ length: seeds }, (_, seed) => gainOf(x, seed));
      const gain = gainsBySeed.reduce((a, b) => a + b) / seeds;
      return { gain, gainsBySeed, objective: gain, loads: [], margins: [] };
    };
    const { settings } = await searchSettings({
      parameters,
      spent: [],
      seeds: 24,
      budget: 1500,
      measure,
      runsSpent: () => 0,
    });
    return { x: settings.x, seedsRun };
  }

  it("climbs a ladder whose neighbouring values differ by less than a step must gain", async () => {
    const { x } = await searchLadder(391, (x) => -0.003 * Math.abs(x - 300));
    expect(Math.abs(x - 300)).toBeLessThanOrEqual(4);
  });

  it("goes on beyond a level step", async () => {
    expect((await searchLadder(5, (x) => [0, -0.002, 0.15, 0.1, -1][x])).x).toBe(2);
  });

  it("finds modes that pay only together, before it fits the other parameters", async () => {
    const { problem, scoreOf } = problemOf({ limit: 100, modes: ONE_MODE });
    const modeOf = (name) => ({ name, patches: [{ [name]: 0 }, { [name]: 1 }], start: 0, isUnordered: true });
    const leaders = [];
    const { settings } = await searchSettings({
      ...problem,
      parameters: [...problem.parameters, modeOf("timers"), modeOf("objective")],
      async measure(one, seeds) {
        const gain = scoreOf(one).gain + [0, -0.5, 2][one.timers + one.objective];
        return { ...scoreOf(one), gain, gainsBySeed: Array(seeds).fill(gain) };
      },
      onLeader: (_, one) => leaders.push(one),
    });
    expect(leaders[1]).toEqual({ ...leaders[0], timers: 1, objective: 1 });
    expect(settings).toMatchObject({ timers: 1, objective: 1, interval: 100 });
  });

  it("ends a race once a gain is out of reach, but not while noise may hide one", async () => {
    expect(await searchLadder(2, (x, seed) => seed + 0.001 * x)).toEqual({ x: 0, seedsRun: [24, 3] });
    expect((await searchLadder(2, (x, seed) => x * ([-0.05, 0, 0.05][seed] ?? 0.05))).x).toBe(1);
  });

  it.each([0.05, 1])("returns to its starting values if its choice loses %d on the later seeds", async (loss) => {
    const { problem } = problemOf({ limit: 100, modes: [...ONE_MODE, { gain: 1.02, latency: 1 }], start: 40 });
    const measure = async (settings, seeds) => {
      const score = await problem.measure(settings, seeds);
      const gainsBySeed = score.gainsBySeed.map((gain, seed) => gain - (seed < 4 ? 0 : 2 * loss * settings.mode));
      return { ...score, gainsBySeed, gain: gainsBySeed.reduce((a, b) => a + b) / seeds };
    };
    const modes = [];
    await searchSettings({ ...problem, measure, onLeader: (_, { mode }) => modes.push(mode) });
    expect(modes).toEqual([0, 1, 1, 0]);
  });

  it("never exceeds its budget", async () => {
    await fc.assert(
      fc.property(limits, fc.integer({ min: 8, max: 80 }), async (limit, budget) => {
        const { problem } = problemOf({ limit, budget, modes: [...ONE_MODE, { gain: 2, latency: 3 }] });
        await searchSettings(problem);
        expect(problem.runsSpent()).toBeLessThanOrEqual(budget);
      }),
    );
  });
});

describe("a better candidate without a margin", () => {
  it.each([
    ["is taken once twice the seeds prove it", 125, (seeds) => [seeds < 48 ? 0.9 : 0.7, 0.2], [125, 48, undefined]],
    ["is named if four times the seeds do not", 125, () => [0.9, 0.2], [100, 96, 125]],
    ["is dropped once its mean misses the limit", 125, (seeds) => [seeds < 48 ? 0.9 : 1.05, 0.2], [100, 48, undefined]],
    ["is dropped if a further seed fails", 125, (seeds) => (seeds < 48 ? [0.9, 0.2] : []), [100, 48, undefined]],
    ["outlasts three unlucky seeds", 125, (seeds) => [seeds < 6 ? 1.2 : 0.7, 0.2], [125, 24, undefined]],
    ["outlasts one early miss in a pooled count", 125, (seeds) => [6 / seeds, 0], [125, 24, undefined]],
    ["gets no more seeds if it is far beyond the limit", 125, () => [2, 0.2], [100, 3, undefined]],
    ["gets no more seeds for a small gain", 110, () => [0.9, 0.2], [100, 3, undefined]],
  ])("%s", async (_, betterDays, usageOn, expected) => {
    let mostSeeds = 0;
    const measure = async ({ days }, seeds) => {
      if (days === betterDays) mostSeeds = Math.max(mostSeeds, seeds);
      const [usage, margin] = days === betterDays ? usageOn(seeds) : [0.5, 0.2];
      const gain = Math.log(days);
      return (
        usage && { gain, gainsBySeed: Array(seeds).fill(gain), objective: days, loads: [usage], margins: [margin] }
      );
    };
    const parameters = [{ name: "days", patches: [{ days: 100 }, { days: betterDays }], start: 0 }];
    const problem = { parameters, spent: [undefined], seeds: 24, seedsMax: 96, budget: 500, runsSpent: () => 0 };
    const { settings, doubtful } = await searchSettings({ ...problem, measure });
    expect([settings.days, mostSeeds, doubtful?.settings.days]).toEqual(expected);
  });
});

describe("a search that a steep objective leads outside the limits", () => {
  /** Smoothing helps only the filters in a range, and harms the others. The limit needs a smoothing of 3. */
  async function search([finest, coarsest], { budget = 1500, lowestValid = 0 } = {}) {
    const ladder = (name, length) => ({ name, patches: Array.from({ length }, (_, i) => ({ [name]: i })), start: 0 });
    const seen = new Map();
    const runsSpent = () => [...seen.values()].reduce((sum, seeds) => sum + seeds, 0);
    const result = await searchSettings({
      parameters: [
        { ...ladder("filter", 40), start: 20, tradeOff: { spends: "error", elasticity: 0.4 } },
        ladder("smoothing", 4),
      ],
      spent: ["error"],
      seeds: 8,
      budget,
      runsSpent,
      async measure({ filter, smoothing }, seeds) {
        if (filter < lowestValid) return undefined;
        seen.set(`${filter} ${smoothing}`, Math.max(seeds, seen.get(`${filter} ${smoothing}`) ?? 0));
        const usage = 1.8 + (filter >= finest && filter <= coarsest ? -0.3 : 0.3) * smoothing;
        const gain = 0.2 * filter;
        return { gain, gainsBySeed: Array(seeds).fill(gain), objective: filter, loads: [usage], margins: [0] };
      },
    });
    return { ...result, runs: runsSpent() };
  }

  it.each([
    [0, 3],
    [8, 13],
    [18, 25],
  ])("finds the best setting within them, among the filters %d to %d", async (finest, coarsest) => {
    expect((await search([finest, coarsest])).settings).toEqual({ filter: coarsest, smoothing: 3 });
  });

  it("passes over a restart whose runs fail", async () => {
    expect((await search([0, 13], { lowestValid: 5 })).settings).toEqual({ filter: 13, smoothing: 3 });
  });

  it("keeps its first choice if no setting meets them", async () => {
    expect(await search([-1, -1])).toMatchObject({ settings: { filter: 39, smoothing: 0 }, isBudgetSpent: false });
  });

  it("meets them or has spent its budget, which it never exceeds", async () => {
    for (let budget = 8; budget < 400; budget += 7) {
      const { steps, isBudgetSpent, runs } = await search([0, 3], { budget });
      expect(steps.at(-1).hasMargin || isBudgetSpent).toBe(true);
      expect(runs).toBeLessThanOrEqual(budget);
    }
  });
});
