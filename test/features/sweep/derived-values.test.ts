// What a study derives once, what it derives for each cell, and what its conditions inherit.
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { sweep } from "../../../src/features/sweep/index.ts";
import { planStudyFromText } from "../../../src/features/sweep/study-plan.ts";
import { overridesOf } from "../../../src/features/variations/index.ts";
import { loadSweep } from "../../../src/loader/sweep/load-sweep.ts";
import { loadScenario } from "../../../src/platform/node/load-scenario.ts";
import { variedDerivedNotes } from "../../../src/views/derived-text.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = `
duration: 4 h
nodes: { count: 3, placement: { kind: line, spacing: 30 m } }
channel: { environment: ideal }
radio: { listening: lpl }
sensor: { kind: vibration, every: 2 min, baseline: 50 Hz }
audience: { alarm: { above: 60 Hz } }
protocols: { mqtt-sn: { delta: 6 Hz }, resonance: { threshold: 6 Hz, route: flood } }
`;
const OUTAGE = "sweep: { faults: [[], [{ who: gateways, at: 5 min, for: 1 s }]] }";
const MINUTE_US = 60e6;

describe("the warm-up of a sweep", () => {
  it.each([
    [OUTAGE, [5, 5]],
    ["sweep: { duration: [4 h, 1 h] }", [30, 30]],
    ["sweep: { nodes.count: [3, 4] }", [70, 70]],
    [`warmup: 10 min\n${OUTAGE}`, [10, 10]],
    ["sweep: { warmup: [1 min, 2 min] }", [1, 2]],
  ])("with %j is %j min in its cells", (lines, minutes) => {
    const { axes, scenario } = loadSweep(SITE + lines, { file: "site.yaml" });
    const cells = axes[0].steps.map(([value]) => scenario({ [axes[0].paths[0]]: value }).scenario);
    expect(cells.map(({ settings }) => settings.warmup / MINUTE_US)).toEqual(minutes);
  });

  it("is the same in what the workers simulate, and is listed once", async () => {
    const { study } = await sweep({ text: SITE + OUTAGE }, { workers: 1 });
    const samples = study.arms.map(({ worlds }) => worlds[0].samples);
    expect(new Set(samples).size).toBe(1);
    expect(study.derived.find(({ path }) => path === "warmup").values).toEqual(["5 min"]);
    expect(variedDerivedNotes(study.derived)).toEqual([]);
  });
});

it("a sweep lists each value that it derives differently for its cells, and notes it", async () => {
  const { study } = await sweep({ text: SITE }, { set: ["sensor.every=2 min,5 min"], workers: 1 });
  const varied = study.derived.filter(({ values }) => values.length > 1);
  expect(varied).toMatchObject([{ path: "audience.grace", values: ["2 min", "5 min"] }]);
  expect(variedDerivedNotes(study.derived)).toEqual([expect.stringContaining("audience.grace")]);
});

describe("a condition", () => {
  const plan = planStudyFromText(SITE, { file: "site.yaml", set: [] });
  const { scenario } = plan.opened;
  const under = (variation) => plan.open({}, overridesOf({ changes: {}, ...variation }, scenario)).scenario.settings;
  const derivedPart = ({ warmup, audience: { testAlarms = "off", ...audience }, encoder, routing, protocols }) => ({
    warmup,
    audience,
    testAlarms,
    encoder,
    routing,
    protocols,
  });

  it.each([
    { faults: [{ kind: "down", who: "node-2", at: "5 min" }] },
    { changes: { "nodes.gateways": 2 }, faults: [{ kind: "down", who: "gateways", pick: 1, at: "2 h" }] },
    { changes: { "sensor.every": "10 min", "sensor.noise": "0.5 Hz", "sensor.spike": "[5 Hz, 9 Hz]" } },
  ])("with %j keeps what was derived for the scenario, and is asked nothing", (variation) => {
    expect(derivedPart(under(variation))).toEqual(derivedPart(scenario.settings));
  });

  it("that changes the duration gets a warm-up that fits it", () => {
    expect(under({ changes: { duration: "1 h" } }).warmup).toBe(30 * MINUTE_US);
  });
});

it("a search answers the open questions, and its choice loads without them", async () => {
  const text = `
duration: 40 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
sensor: { kind: vibration, every: 1 min }
protocols: [resonance]
verdict: { require: [overallNrmse <= 0.1, pdr >= 90 %] }
tune: { budget: 40, seeds: 2 }
repeat: { seeds: 2 }
`;
  const out = join(temporary.folder, "tuned");
  const { study } = await sweep({ text }, { workers: 1, out });
  expect(study.failures).toEqual([]);
  const { encoder, protocols } = loadScenario(join(out, "tuned.yaml")).scenario.settings;
  expect(encoder).toMatchObject({ range: loadScenario({ text }).scenario.settings.encoder.range });
  const [{ settings }] = study.search.searches;
  expect(protocols.resonance.threshold).toBe(settings.threshold);
  expect(Object.keys(settings)).toContainEqual(expect.stringContaining("radio.listening"));
});
