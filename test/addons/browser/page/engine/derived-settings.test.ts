/** "What if?" on scenarios that leave settings to be asked for or derived. */

import { describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { pageScenario } from "../../../../../src/addons/browser/embed/page-scenario.ts";
import {
  baselineState,
  describeOrigin,
  listChanges,
  restoreState,
  toRunSpec,
  withFaults,
} from "../../../../../src/addons/browser/page/ask/what-if-state.ts";
import { listAdjustableSettings } from "../../../../../src/addons/browser/page/engine/adjustable-settings.ts";
import { openRunSpec } from "../../../../../src/addons/browser/page/engine/open-spec.ts";
import { handleComparisonRequest } from "../../../../../src/addons/browser/page/engine/run-comparison.ts";
import { handleSimulationRequest } from "../../../../../src/addons/browser/page/engine/run-requests.ts";

const SITE = `duration: 20 min
nodes: { count: 4, placement: { kind: line, spacing: 30 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: lpl, interval: 500 ms } } # they relay
sensor: { kind: episodes, every: 30 s, baseline: 50 Hz, episode: { every: 10 min, lasts: 2 min } }
`;
const IN_UNIT = `${SITE}protocols: { resonance: { threshold: 7 Hz } }\n`;
const answersTo = (request) => [...handleSimulationRequest({ id: 1, ...request })];

async function judge(asked) {
  const answers = [];
  await handleComparisonRequest({ id: 1, kind: "judge", asked, worlds: 1 }, (answer) => answers.push(answer));
  expect(answers.at(-1)).toEqual({ id: 1, kind: "done" });
  return answers.findLast(({ kind }) => kind === "judged");
}

describe("the slider of the filter", () => {
  const resolved = stringify(openRunSpec({ scenario: IN_UNIT }).opened.scenario.readable);
  it.each([
    ["a threshold in the sensor's unit, with a derived range", IN_UNIT],
    ["a stored scenario, whose rows have ranges of their own", resolved],
    [
      "a share of a written range",
      `${SITE}encoder: { kind: level-hdc, dimensions: 96, range: [20 Hz, 80 Hz] }\nprotocols: { resonance: { threshold: 0.1 } }`,
    ],
  ])("names each step by the table's figure: %s", async (_, scenario) => {
    const { steps } = listAdjustableSettings({ scenario }).settings.find(({ name }) => name === "what is reported");
    expect(steps.length).toBeGreaterThan(3);
    for (const { label, set } of steps) {
      const { table } = await judge({ scenario, set: [...set, "duration=2 min", "warmup=0 s"] });
      expect(
        table.groups[0].rows[0].keys
          .join(" ")
          .split(/[()]/)
          .map((part) => /[\d.]+ Hz/.exec(part)?.[0]),
      ).toContain(/[\d.]+ Hz/.exec(label)[0]);
    }
  });
});

it("lists the derived settings of the changed scenario", async () => {
  const warmupOf = async (set) =>
    (await judge({ scenario: IN_UNIT, set })).derived.find((line) => /^warmup/.test(line));
  expect(await warmupOf([])).toMatch(/10 min \(.+\)/);
  expect(await warmupOf(["duration=4 min"])).toMatch(/2 min \(.+\)/);
});

it("injects a fault without a question, and keeps the baseline's warm-up", () => {
  const baseline = baselineState({ scenario: IN_UNIT }, listAdjustableSettings({ scenario: IN_UNIT }));
  const faults = [{ kind: "down", who: ["node-2"], at: "3 min" }];
  const changed = withFaults(baseline, faults, []);
  const [before, after] = [baseline, changed].map((state) => openRunSpec(toRunSpec(state)).opened.scenario.settings);
  expect(after).toMatchObject({ warmup: before.warmup, routing: before.routing, faults: [{ kind: "down" }] });
  const restored = restoreState(baseline, toRunSpec(changed));
  expect(toRunSpec(restored)).toEqual(toRunSpec(changed));
  expect(listChanges(restored)).toHaveLength(1);
});

it("sends each chunk once, although a fault adds a control run", () => {
  const set = ["routing=known", "nodes.gateways=2", 'faults=[{"kind":"down","who":["gateway-1"],"at":"12 min"}]'];
  const answers = answersTo({ kind: "film", protocol: "resonance", asked: { scenario: IN_UNIT, set } });
  const ends = answers.filter(({ kind }) => kind === "reel").map(({ untilUs }) => untilUs);
  // The worker hands a chunk's buffers over, after which they cannot be sent again.
  expect(ends).toEqual([...new Set(ends)]);
  expect([ends.at(-1), answers.at(-1).kind]).toEqual([1200e6, "done"]);
});

it("says why the baseline differs from a report with another number of seeds", () => {
  const isNoted = (seeds?: number) =>
    describeOrigin({ asked: { scenario: "", seeds }, adjustable: { omitted: [] } }) !== "";
  expect([1, 3, 20, 21, undefined].map(isNoted)).toEqual([true, false, false, true, false]);
});

describe("the scenario's text", () => {
  const textOf = (asked) => answersTo({ kind: "text", asked })[0].scenario;
  const settingsOf = (asked) => openRunSpec(asked).opened.scenario.settings;
  const ALIASED = `${SITE}protocols: { mqtt-sn: &both { delta: 2 Hz }, deadband: *both }`;

  it.each([
    [IN_UNIT, ["protocols.resonance.threshold=3Hz", "radio.listening.interval=1s", "battery=cr2032"]],
    [`${SITE}protocols: [mqtt, send-all]`, ["protocols.mqtt.qos=1", "channel.loss=10%"]],
    [ALIASED, ["protocols.mqtt-sn.delta=4Hz"]],
    [ALIASED, ["protocols.deadband.delta=4Hz"]],
  ])("means the same with its overrides written into it: %#", (scenario, set) => {
    const asked = { scenario, set, seed: "7" };
    expect(settingsOf({ scenario: textOf(asked) })).toEqual(settingsOf(asked));
    expect(parse(textOf(asked))).not.toEqual(parse(scenario));
  });

  it("keeps its comments, and without overrides all else", () => {
    expect(textOf({ scenario: IN_UNIT, set: ["radio.listening.interval=1s"] })).toContain("# they relay");
    expect(textOf({ scenario: IN_UNIT })).toBe(IN_UNIT);
  });
});

it("puts the suggestion for a misspelt key first, under the file's name", () => {
  const scenario = IN_UNIT.replace("20 min", "20 parsecs").replace("count", "cuont");
  const [{ problems }] = answersTo({ kind: "open", asked: { scenario, name: "my site.yaml" } });
  expect(problems).toHaveLength(2);
  expect(problems[0]).toMatch(/^my site\.yaml:2:\d+ nodes\.cuont: [^.,]* count\? /);
});

it("embeds a scenario in which an override of an anchored value leaves its aliases alone", () => {
  const text = `${SITE}protocols: { mqtt-sn: &both { delta: 2 Hz }, deadband: *both }`;
  const request = { file: "site.yaml", set: ["protocols.mqtt-sn.delta=4 Hz"], seed: undefined };
  expect(parse(pageScenario(text, request, () => undefined).scenario).protocols).toEqual({
    "mqtt-sn": { delta: "4 Hz" },
    deadband: { delta: "2 Hz" },
  });
});
