/**
 * Conclusions from made-up results of a mesh sweep. An arm is one configuration at one LoRa preset; `worlds` has its results per seed.
 * The baseline ("by-the-clock") reports periodically. An effect compares it with a variant: other intervals ("often", "hourly"),
 * send-on-delta ("changes"), or other node roles ("few-relays", "one-router").
 */
import { describe, expect, it } from "vitest";
import { meshJson, meshPageAdvice, simulationAnswer } from "../../../../src/addons/advise/mesh/answer.ts";
import { analyzeSweep } from "../../../../src/addons/advise/mesh/simulation-findings.ts";

/** `pdrs` and `lifeDays` have one value per seed. `load` is the channel load. */
function arm(protocol, { preset, pdrs, load = 0.1, lifeDays }) {
  const worlds = pdrs.map((deliveryRatio, seed) => ({
    ...{ deliveryRatio, channelLoad: { mean: load, max: load } },
    lifeDays: lifeDays && { firstDead: lifeDays[seed] },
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
const baseline = (results) => arm("by-the-clock", results);

describe("the preset", () => {
  it("is the one with the highest PDR", () => {
    const { preset } = analyze(
      baseline({ preset: "LongFast", pdrs: [0.5, 0.6] }),
      baseline({ preset: "MediumFast", pdrs: [0.8, 0.9] }),
      baseline({ preset: "ShortFast", pdrs: [undefined, undefined] }),
      { ...baseline({ preset: "ShortTurbo", pdrs: [undefined, undefined] }), hasFailed: true },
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
      baseline({ preset: "LongFast", pdrs: [0.9, 0.7], load: 0.08 }),
      baseline({ preset: "MediumFast", pdrs: [0.8, 0.72], load: 0.02 }),
    );
    expect(preset).toMatchObject({ chosen: { preset: "MediumFast" }, tied: [{ preset: "LongFast" }] });
  });

  it("is not one that ties in one seed and is never better", () => {
    const { preset } = analyze(
      baseline({ preset: "LongFast", pdrs: [1, 0.8], load: 0.01 }),
      baseline({ preset: "ShortFast", pdrs: [1, 1], load: 0.02 }),
    );
    expect(preset).toMatchObject({ chosen: { preset: "ShortFast" }, tied: [] });
  });

  it("applies to all effects, but a better combination is named", () => {
    const arms = [
      { preset: "LongFast", pdr: 0.5, fewRelaysPdr: 0.5 },
      { preset: "MediumFast", pdr: 0.8, fewRelaysPdr: 0.6 },
      { preset: "MediumSlow", pdr: 0.7, fewRelaysPdr: 0.9 },
    ].flatMap(({ preset, pdr, fewRelaysPdr }) => [
      baseline({ preset, pdrs: [pdr, pdr] }),
      arm("few-relays", { preset, pdrs: [fewRelaysPdr, fewRelaysPdr] }),
      arm("often", { preset, pdrs: [pdr, pdr] }),
    ]);
    expect(analyze(...arms)).toMatchObject({
      effects: {
        fewRelays: { outcome: "worse", changed: { pdr: 0.6 }, baseline: { pdr: 0.8 } },
        frequent: { changed: { preset: "MediumFast" }, baseline: { preset: "MediumFast" } },
      },
      fewRelaysElsewhere: { preset: "MediumSlow", pdr: 0.9 },
    });
  });
});

describe("the effect", () => {
  /** Compares a variant with a baseline that has PDRs of 0.5 and 0.6 in its two seeds. */
  function effectsOf(variant, results) {
    const preset = "LongFast";
    return analyze(baseline({ preset, pdrs: [0.5, 0.6] }), arm(variant, { preset, ...results })).effects;
  }

  it.each([
    { pdrs: [0.7, 0.8], outcome: "better" },
    { pdrs: [0.3, 0.4], outcome: "worse" },
    { pdrs: [0.5, 0.61], outcome: "same" },
    { pdrs: [0.4, 0.9], outcome: "uncertain" },
  ])("of other roles or hourly readings with a PDR of $pdrs is $outcome", ({ pdrs, outcome }) => {
    expect(effectsOf("few-relays", { pdrs }).fewRelays.outcome).toBe(outcome);
    expect(effectsOf("one-router", { pdrs }).router.outcome).toBe(outcome);
    expect(effectsOf("hourly", { pdrs }).hourly.outcome).toBe(outcome);
  });

  it.each([
    { load: 0.2, pdrs: [0.5, 0.6], outcome: "better" },
    // At a channel load of 0.25 or more, Meshtastic sends no telemetry.
    { load: 0.3, pdrs: [0.5, 0.6], outcome: "congested" },
    { load: 0.2, pdrs: [0.3, 0.4], outcome: "worse" },
    { load: 0.2, pdrs: [0.1, 0.7], outcome: "uncertain" },
  ])("of frequent readings at a load of $load and a PDR of $pdrs is $outcome", ({ load, pdrs, outcome }) => {
    expect(effectsOf("often", { pdrs, load }).frequent.outcome).toBe(outcome);
  });

  it("counts only the seeds that both configurations have", () => {
    expect(effectsOf("often", { pdrs: [0.5] }).frequent).toMatchObject({ baseline: { seeds: 1, pdr: 0.5 } });
  });

  it("of send-on-delta is decided by lifetime", () => {
    const periodic = baseline({ pdrs: [1, 1], lifeDays: [300, 300] });
    const outcomeFor = (lifeDays) =>
      analyze(periodic, arm("changes", { pdrs: [1, 1], lifeDays })).effects.onChange.outcome;
    expect(outcomeFor([600, 700])).toBe("better");
    expect(outcomeFor([300, 300])).toBe("same");
  });
});

describe("the page of a mesh", () => {
  const plan = {
    mesh: { kind: "a table", nodes: [], links: [] },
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
    const advice = page(baseline({ pdrs: [0.78, 0.8] }), arm("one-router", { pdrs: [0.94, 0.96] }));
    expect(advice.headline).toMatch(/79 %.*95 %.*tower.*1 node.*estimated/);
    expect(advice.arms).toMatchObject([
      { id: "by-the-clock", worlds: 2 },
      { id: "one-router", worlds: 2 },
    ]);
    expect(advice.asked.at(-1).answer).toMatch(/: mill 22 %\.$/);
    expect(JSON.stringify(advice)).not.toContain("--");
  });

  it("has no advice without results", () => {
    expect(page(baseline({ pdrs: [] }))).toBeUndefined();
  });
});

describe("a mesh whose time ran out", () => {
  const plan = { mesh: { kind: "a table", nodes: [], links: [] }, nodes: [], system: "meshtastic", gateways: ["roof"] };
  const analysis = { plan, basis: "town", router: "tower" };
  // A complete sweep has eight seeds.
  const allSeeds = Array(8).fill(0.9);
  const failed = { ...baseline({ preset: "ShortFast", pdrs: [] }), hasFailed: true };
  function present(...arms) {
    const sweep = analyze(...arms);
    // The run for each node's PDR follows only a sweep with results.
    const nodes = sweep.configurations.length === 0 ? [] : [{ node: "tower", pdr: 0.9 }];
    const findings = { ...sweep, nodes, solar: [] };
    const { next } = simulationAnswer(analysis, findings, "out", "resonance", "longer");
    return { ...meshJson(analysis, findings, "out"), offersLonger: next.some(({ command }) => command === "longer") };
  }

  it("is preliminary, and distinguishes untried presets from partitioned ones", () => {
    const result = present(
      baseline({ preset: "LongFast", pdrs: [] }),
      failed,
      arm("one-router", { preset: "LongFast", pdrs: [] }),
    );
    expect(result).toMatchObject({
      answer: { isSettled: false },
      unanswered: ["preset", "tower", "PDR below"].map((part) => expect.stringContaining(part)),
      offersLonger: true,
    });
    expect(result.asked.at(-1).answer).toMatch(/ShortFast.*reach.*time.*LongFast/);
  });

  it("lists only the questions without a result", () => {
    const arms = [
      baseline({ preset: "LongFast", pdrs: [0.5] }),
      arm("hourly", { preset: "LongFast", pdrs: [0.6] }),
      arm("one-router", { preset: "LongFast", pdrs: [] }),
    ];
    expect(present(...arms)).toMatchObject({
      answer: { isSettled: false },
      unanswered: [expect.stringContaining("tower")],
    });
  });

  it("is settled if all seeds are done, or if every preset partitions the network", () => {
    const settled = { answer: { isSettled: true }, unanswered: [], offersLonger: false };
    expect(present(baseline({ preset: "LongFast", pdrs: allSeeds }), failed)).toMatchObject(settled);
    expect(present(failed)).toMatchObject(settled);
  });
});
