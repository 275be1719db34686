/** What should not matter to the loader does not: the spelling of a limit, the name of a group or a metric, and the place of a setting. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { parseScenario } from "../../src/loader/load.ts";
import { readExpectation } from "../../src/run/expect/parse-expectation.ts";
import { METRIC_ENTRIES } from "../../src/run/metrics/registry.ts";
import { scenarioOfProtocols } from "../../src/scenario/network-overrides.ts";
import { called } from "../cli/call.ts";
import { temporaryFolder } from "../cli/temporary.ts";
import { assertProperty, checkProperty, reach } from "../support/properties.ts";
import { sweepHere } from "../support/threads-here.ts";

const SITE = parse(`
duration: 60 h
nodes: { count: 4, placement: { kind: line, spacing: 15 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 1 s } }
sensor: { kind: episodes, every: 1 min, baseline: 4, noise: 0.05, episode: { every: 1 h, lasts: 20 min, magnitude: [4, 6], rise: 10 min } }
audience: { alarm: { above: 7 } }
protocols: { mqtt-sn: { delta: 1 } }
`);
const load = (settings) => parseScenario({ data: settings }, { file: "site.yaml" });

/** All that the rules decided. A row's own settings are merged, and the texts of limits and names of groups are left out. */
function decisionsOf(loaded) {
  // A question about one row stands for all that have it.
  if (!loaded.ok) return loaded.problems.map(({ path }) => path).toSorted();
  const { scenario } = loaded;
  return Object.keys(scenario.settings.protocols).map((name) => {
    const { verdict, expect, nodes, encoder, reporting, protocols, ...rest } = scenarioOfProtocols(scenario, [
      name,
    ]).settings;
    const row = protocols[name];
    const { crossings = reporting.crossings, ...filter } = row.filter ?? {};
    const groups = nodes.groups?.map(({ name, ...group }) => group);
    const own = { ...row, filter, encoder: row.encoder ?? encoder };
    return { ...rest, nodes: { ...nodes, groups }, own, crossings, unasked: scenario.unasked };
  });
}

const OPERATORS = [
  ["<", "below", "under", "less than", "Less Than"],
  ["<=", "≤", "at most"],
  [">=", "≥", "at least"],
];
/** Each metric that a limit can name, with an amount that suits it. */
const LIMITABLE = METRIC_ENTRIES.flatMap(({ path, label, aliases }) => {
  const amount = ["3 min", "5 %", "2 J", "7"].find((each) => !("expected" in readExpectation(`${path} <= ${each}`)));
  const meaningOf = (name) => JSON.stringify(readExpectation(`${name} <= ${amount}`).metric);
  const names = [path, label, ...aliases].flatMap((name) => [name, name.toUpperCase()]);
  return amount === undefined
    ? []
    : { path, amount, names: names.filter((name) => meaningOf(name) === meaningOf(path)) };
});
const ofAlarms = LIMITABLE.filter(({ path }) => /^(alarmDelayS|detectionDelayS\.max|missedAlarms)$/.test(path));

const spellings = fc
  .tuple(fc.oneof(fc.constantFrom(...ofAlarms), fc.constantFrom(...LIMITABLE)), fc.constantFrom(...OPERATORS))
  .chain(([{ names, amount }, operators]) => {
    const limit = fc.tuple(fc.constantFrom(...names), fc.constantFrom(...operators));
    return fc.array(
      limit.map((words) => `${words.join(" ")} ${amount}`),
      { minLength: 2, maxLength: 2 },
    );
  });

const spellingLaw = (loadWith) =>
  fc.property(spellings, fc.constantFrom("require", "expect", "tune"), (limits, use) => {
    const [first, second] = limits.map((limit) => {
      const goals = use === "expect" ? { expect: [limit] } : { verdict: { require: [limit] } };
      const rest = use === "tune" ? { tune: "auto" } : { reporting: { crossings: "sent" } };
      return loadWith({ ...SITE, ...goals, ...rest });
    });
    reach("test alarms", first.ok && first.scenario.settings.audience.testAlarms !== undefined);
    reach("crossings left to the search", first.ok && use === "tune");
    reach("crossings asked", !first.ok);
    expect(decisionsOf(second)).toEqual(decisionsOf(first));
  });

describe("equivalent spellings of a limit", () => {
  it("load alike", () =>
    assertProperty(["test alarms", "crossings left to the search", "crossings asked"], spellingLaw(load), {
      numRuns: 300,
    }));

  it("would not with a rule that looks for a sign in the text", async () => {
    const readingText = (settings) =>
      load(
        JSON.stringify(settings).includes("<")
          ? settings
          : { ...settings, audience: { ...SITE.audience, testAlarms: "off" } },
      );
    expect((await checkProperty(spellingLaw(readingText), { numRuns: 300, endOnFailure: true })).failed).toBe(true);
  });
});

it.each(["smoke-alarms", "alarmDelay", "gateway-side", "energy"])("a group named %s loads like any other", (name) => {
  const withGroup = (group, more) => ({
    ...SITE,
    nodes: { ...SITE.nodes, groups: [{ name: group, who: ["node-1"] }] },
    verdict: { require: [`groups.${group}.pdr >= 95 %`] },
    ...more,
  });
  for (const more of [{ tune: "auto" }, { reporting: { crossings: "sent" } }]) {
    const usual = load(withGroup("kitchen", more));
    expect(usual.ok).toBe("reporting" in more);
    expect(decisionsOf(load(withGroup(name, more)))).toEqual(decisionsOf(usual));
  }
});

const lpl = (more) => ({ listening: { kind: "lpl", interval: "1 s", ...more } });
/** By kind of radio, settings that can stand at the top level or in each row. */
const MOVABLE = {
  ieee802154: [
    ...[lpl(), lpl({ interval: "20 s" }), lpl({ phase: "steered" }), { listening: "tsch" }],
    ...[
      { listening: "sleepy-leaf" },
      { ...lpl(), queue: 40 },
      { ...lpl(), leaves: { kind: "lpl", interval: "1000 ms" } },
    ],
  ],
  lora: [{ adaptive: true }, { adaptive: false }, { preset: "DR3" }, { preset: "DR3", adaptive: true }],
};
const ROWS = {
  "mqtt-sn": { delta: 1 },
  mqtt: { batch: "30 min" },
  "send-all": { route: "flood", phase: {} },
  resonance: { threshold: "1 units" },
  "resonance-full": { threshold: "1 units" },
};

it("a setting of the radio or of the routing loads alike at the top level and in every row", () => {
  const sites = fc.constantFrom(...Object.keys(MOVABLE)).chain((kind) =>
    fc.record({
      kind: fc.constant(kind),
      radio: fc.constantFrom(...MOVABLE[kind]),
      routing: fc.constantFrom({}, ...(kind === "lora" ? [] : [{ routing: "rpl" }, { routing: "known" }])),
      rows: fc.subarray(Object.keys(ROWS), { minLength: 1 }),
      more: fc.constantFrom({}, { audience: "all" }, { nodes: { ...SITE.nodes, relays: ["node-1"] } }),
    }),
  );
  const law = fc.property(sites, ({ kind, radio, routing, rows, more }) => {
    const site = { ...SITE, reporting: { crossings: "sent" }, ...more };
    const rowsWith = (own) => Object.fromEntries(rows.map((name) => [name, { ...ROWS[name], ...own }]));
    const atTop = load({ ...site, radio: { kind, ...radio }, ...routing, protocols: rowsWith({}) });
    const inRows = load({ ...site, radio: { kind }, protocols: rowsWith({ radio, ...routing }) });
    const derives = (part) => atTop.ok && atTop.scenario.derived.some(({ path }) => path.includes(part));
    reach("a day's warm-up", atTop.ok && atTop.scenario.readable.warmup === "1 d");
    reach("phase", derives("phase"));
    reach("queue", atTop.ok && atTop.scenario.settings.radio.queuePackets > 0);
    expect(decisionsOf(inRows)).toEqual(decisionsOf(atTop));
  });
  return assertProperty(["a day's warm-up", "phase", "queue"], law, { numRuns: 300 });
});

it("no rule tests a text with a pattern", () => {
  const PATTERN = /RegExp|\.(test|exec|match|matchAll|search|startsWith|endsWith|replace|replaceAll)\(|parseFloat/;
  const rules = globSync(join(import.meta.dirname, "../../src/loader/rules/*.ts"));
  expect(rules.length).toBeGreaterThan(20);
  expect(rules.filter((file) => PATTERN.test(readFileSync(file, "utf8")))).toEqual([]);
  expect("/alarm/iu.test(asked)").toMatch(PATTERN);
});

describe("`run` and `sweep`", () => {
  sweepHere();
  const { folder, write, remove } = temporaryFolder();
  afterAll(remove);
  const site = {
    ...SITE,
    duration: "3 h",
    radio: { kind: "ieee802154", listening: "sleepy-leaf" },
    nodes: { count: 2, placement: { kind: "grid", spacing: "10 m" } },
    sensor: { ...SITE.sensor, episode: { every: "30 min", lasts: "10 min", magnitude: [4, 6] } },
    reporting: { crossings: "filtered" },
    // The deadband of `deaf` withholds every alarm.
    protocols: { keen: { kind: "mqtt-sn", delta: 1 }, deaf: { kind: "mqtt-sn", delta: 20 } },
  };
  const codesFor = async (claim, ...flags) => {
    const file = write("site.yaml", stringify({ ...site, expect: [claim] }));
    const run = await called("run", file, ...flags);
    return [run.code, (await called("sweep", file, "--seeds", "4", "--out", join(folder, "out"), ...flags)).code];
  };

  it.each([
    ["keen: alarm delay <= deaf", 0],
    ["keen: alarm delay at most deaf", 0],
    ["deaf: alarm delay <= keen", 1],
    ["keen: alarm delay <= best", 0],
    ["deaf: alarm delay less than 10 min", 1],
    ["deaf: messages <= keen", 0],
  ])("judge %s alike", async (claim, code) => expect(await codesFor(claim)).toEqual([code, code]));

  it.each(["keen", "best"])("refuse to leave out %s, against which an expectation would fail", async (rival) =>
    expect(await codesFor(`deaf: missed alarms <= ${rival}`, "--only", "deaf")).toEqual([2, 2]),
  );
});
