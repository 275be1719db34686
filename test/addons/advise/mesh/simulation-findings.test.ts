/**
 * Conclusions from made-up results of a mesh sweep. An arm is one configuration at one LoRa preset. The baseline ("by-the-clock") reports
 * periodically; an effect compares it with a variant: other intervals, send-on-delta ("changes"), or other node roles.
 */
import { describe, expect, it } from "vitest";
import { meshJson, meshPageAdvice, simulationAnswer } from "../../../../src/addons/advise/mesh/answer.ts";
import { analyzeSweep } from "../../../../src/addons/advise/mesh/simulation-findings.ts";

/** An arm with the given PDR for each seed. */
function arm(protocol, preset, shares, { load = 0.1, events = 10, missed = 0, lives } = {}) {
  const worlds = shares.map((deliveryRatio, seed) => ({
    ...{ deliveryRatio, channelLoad: { mean: load, max: load }, events, missedEvents: missed },
    lifeDays: lives && { firstDead: lives[seed] },
  }));
  return {
    id: protocol,
    protocol,
    worlds,
    choices: preset === undefined ? {} : { "radio.preset": preset },
    circumstances: {},
  };
}

const analyze = (...arms) => analyzeSweep({ arms });
const baseline = (...given) => arm("by-the-clock", ...given);

describe("the preset", () => {
  it("is the one with the highest PDR", () => {
    const { preset } = analyze(
      baseline("LongFast", [0.5, 0.6]),
      baseline("MediumFast", [0.8, 0.9]),
      baseline("ShortFast", [undefined, undefined]),
      { ...baseline("ShortTurbo", [undefined, undefined]), hasFailed: true },
    );
    expect(preset).toMatchObject({
      chosen: { preset: "MediumFast", pdr: expect.closeTo(0.85) },
      tied: [],
      worse: [{ preset: "LongFast" }],
      partitioned: ["ShortTurbo"],
      untried: ["ShortFast"],
    });
  });

  it("has the lowest channel load where seeds disagree", () => {
    const { preset } = analyze(
      baseline("LongFast", [0.9, 0.7], { load: 0.08 }),
      baseline("MediumFast", [0.8, 0.72], { load: 0.02 }),
    );
    expect(preset).toMatchObject({ chosen: { preset: "MediumFast" }, tied: [{ preset: "LongFast" }] });
  });

  it("is not one that ties in one seed and is never better", () => {
    const { preset } = analyze(
      baseline("LongFast", [1, 0.8], { load: 0.01 }),
      baseline("ShortFast", [1, 1], { load: 0.02 }),
    );
    expect(preset).toMatchObject({ chosen: { preset: "ShortFast" }, tied: [] });
  });

  it("applies to all effects, but a better combination is named", () => {
    const few = { LongFast: 0.5, MediumFast: 0.6, MediumSlow: 0.9 };
    const arms = Object.entries({ LongFast: 0.5, MediumFast: 0.8, MediumSlow: 0.7 }).flatMap(([preset, pdr]) => [
      baseline(preset, [pdr, pdr], { missed: preset === "MediumFast" ? 4 : 1 }),
      arm("few-relays", preset, [few[preset], few[preset]]),
      arm("often", preset, [pdr, pdr], { missed: 0 }),
    ]);
    expect(analyze(...arms)).toMatchObject({
      effects: {
        fewRelays: { outcome: "worse", changed: { pdr: 0.6 }, baseline: { pdr: 0.8 } },
        frequent: { changed: { missed: 0 }, baseline: { missed: 8, alarms: 20 } },
      },
      fewRelaysElsewhere: { preset: "MediumSlow", pdr: 0.9 },
    });
  });
});

describe("the effect", () => {
  const effects = (changed, options = {}) => analyze(baseline("LongFast", [0.5, 0.6], options), changed).effects;

  it.each([
    [[0.7, 0.8], "better"],
    [[0.3, 0.4], "worse"],
    [[0.5, 0.61], "same"],
    [[0.4, 0.9], "uncertain"],
  ])("of other roles with a PDR of %j is %s", (pdrs, outcome) => {
    expect(effects(arm("few-relays", "LongFast", pdrs)).fewRelays.outcome).toBe(outcome);
    expect(effects(arm("one-router", "LongFast", pdrs)).router.outcome).toBe(outcome);
  });

  it.each([
    [[0.8, 0.9], 2, "better", "pdr"],
    [[0.8, 0.9], 7, "worse", "missed"],
    [[0.5, 0.6], 3, "same", "pdr"],
  ])("of hourly readings with a PDR of %j and %i misses is %s", (pdrs, missed, outcome, by) => {
    expect(effects(arm("hourly", "LongFast", pdrs, { missed }), { missed: 2 }).hourly).toMatchObject({ outcome, by });
  });

  it.each([
    // The baseline misses 7 of 10 alarms per seed. At a channel load of 0.25 or more, Meshtastic sends no telemetry.
    [0.2, 1, "better"],
    [0.3, 1, "congested"],
    [0.2, 6, "uncertain"],
    [0.2, 7, "same"],
  ])("of frequent readings at a load of %f with %i misses is %s", (load, missed, outcome) => {
    expect(effects(arm("often", "LongFast", [0.5, 0.6], { load, missed }), { missed: 7 }).frequent.outcome).toBe(
      outcome,
    );
  });

  it("counts only the seeds that both configurations have", () => {
    expect(effects(arm("often", "LongFast", [0.5], { missed: 7 }), { missed: 7 }).frequent).toMatchObject({
      outcome: "same",
      baseline: { seeds: 1, missed: 7 },
    });
  });

  it("of send-on-delta is decided by lifetime", () => {
    const outcome = (...lives) =>
      analyze(baseline(undefined, [1, 1], { lives: [300, 300] }), arm("changes", undefined, [1, 1], { lives })).effects
        .onChange.outcome;
    expect([outcome(600, 700), outcome(300, 300)]).toEqual(["better", "same"]);
  });
});

describe("the page of a mesh", () => {
  const plan = {
    mesh: { kind: "a table", nodes: [] },
    nodes: [],
    system: "meshtastic",
    gateways: ["roof"],
    why: "middle",
  };
  const nodes = [
    { node: "mill", pdr: 0.22 },
    { node: "roof", pdr: 0.98 },
  ];
  const page = (...arms) =>
    meshPageAdvice({ plan, basis: "town", router: "tower" }, { ...analyze(...arms), nodes, solar: [] });

  it("leads with the PDR, lists the weak nodes, and names no flags", () => {
    const advice = page(baseline(undefined, [0.78, 0.8]), arm("one-router", undefined, [0.94, 0.96]));
    expect(advice.headline).toMatch(/79 %.*95 %.*tower.*1 node.*estimated/);
    expect(advice.arms.map(({ id, worlds }) => [id, worlds])).toEqual([
      ["by-the-clock", 2],
      ["one-router", 2],
    ]);
    expect(advice.asked.at(-1).answer).toMatch(/: mill 22 %\.$/);
    expect(JSON.stringify(advice)).not.toContain("--");
  });

  it("has no advice without results", () => {
    expect(page(baseline(undefined, []))).toBeUndefined();
  });
});

describe("a mesh whose time ran out", () => {
  const plan = { mesh: { kind: "a table", nodes: [] }, nodes: [], system: "meshtastic", gateways: ["roof"] };
  const analysis = { plan, basis: "town", router: "tower" };
  // A complete sweep has eight seeds.
  const all = Array(8).fill(0.9);
  const failed = { ...baseline("ShortFast", []), hasFailed: true };
  function present(...arms) {
    const sweep = analyze(...arms);
    // The run for each node's PDR follows only a sweep with results.
    const nodes = sweep.configurations.length === 0 ? [] : [{ node: "tower", pdr: 0.9 }];
    const findings = { ...sweep, nodes, solar: [] };
    const { next } = simulationAnswer(analysis, findings, "out", "resonance", "longer");
    return { ...meshJson(analysis, findings, "out"), offersLonger: next.some(({ command }) => command === "longer") };
  }

  it("is preliminary, and distinguishes untried presets from partitioned ones", () => {
    const result = present(baseline("LongFast", []), failed, arm("one-router", "LongFast", []));
    expect(result).toMatchObject({
      answer: { isSettled: false },
      unanswered: ["preset", "tower", "PDR below"].map((part) => expect.stringContaining(part)),
      offersLonger: true,
    });
    expect(result.asked.at(-1).answer).toMatch(/ShortFast.*reach.*time.*LongFast/);
  });

  it("lists only the questions without a result", () => {
    const arms = [baseline("LongFast", [0.5]), arm("hourly", "LongFast", [0.6]), arm("one-router", "LongFast", [])];
    expect(present(...arms)).toMatchObject({
      answer: { isSettled: false },
      unanswered: [expect.stringContaining("tower")],
    });
  });

  it("is settled if all seeds are done, or if every preset partitions the network", () => {
    const settled = { answer: { isSettled: true }, unanswered: [], offersLonger: false };
    expect(present(baseline("LongFast", all), failed)).toMatchObject(settled);
    expect(present(failed)).toMatchObject(settled);
  });
});
