/** `repeatAlarms`, for every protocol that has it. */
import { describe, expect, it } from "vitest";
import { builtInCatalogues } from "../../../../src/scenario/built-in-catalogues.ts";
import { searchSpace } from "../../../../src/study/search/space/search-space.ts";
import { derivedScenarioOf, runDerived } from "../../../support/scenarios.ts";

/** Its one sensor is noiseless, and in alarm from minute 10 to minute 20. */
const SITE = `
duration: 30 min
warmup: 0 s
nodes: { count: 1 }
topology: { kind: line }
sensor: { kind: episodes, every: 1 min, baseline: 4 °C, noise: 0 °C, episode: { every: 1000 d, lasts: 1 min, magnitude: [1 °C, 2 °C] } }
encoder: { kind: level-hdc, range: [0 °C, 20 °C] }
audience: { alarm: { above: 8 °C } }
faults: [{ kind: sensor-drift, offset: 8 °C, who: node-1, at: 10 min, for: 10 min }]
`;
const FILTERS = { resonance: "threshold: 1 °C", deadband: "delta: 1 °C", prediction: "delta: 1 °C", "send-all": "" };

const settings = (kind, repeat, route = "flood") => [
  `protocols.p={ kind: ${kind}, route: ${route}, repeatAlarms: ${repeat}, ${FILTERS[kind]} }`,
];

it("is tested with each kind of node that has it", () => {
  const kinds = Object.entries(builtInCatalogues.protocols).filter(([, model]) => "repeatAlarms" in model.parameters);
  const untested = kinds.map(([kind]) => kind).filter((kind) => !(kind in FILTERS || kind.startsWith("resonance-")));
  // Windows of a signal have states, and no alarm limits.
  expect(untested).toEqual(["label-on-change"]);
});

describe.each(Object.keys(FILTERS))("%s", (kind) => {
  const sent = (...set) => runDerived(SITE, set).protocols.p.metrics.transmissions;

  it("sends an alarm's start and end once more, and nothing else", () => {
    expect(sent(...settings(kind, "10 s")) - sent(...settings(kind, "off"))).toBe(2);
    expect(sent(...settings(kind, "10 s"), "faults=null")).toBe(sent(...settings(kind, "off"), "faults=null"));
  });

  it.each([
    ["on a tree", "tree", []],
    ["without an alarm", "flood", ["audience=sink"]],
  ])("changes nothing %s, and says so", (_, route, set) => {
    const [off, on] = ["off", "10 s"].map((repeat) => runDerived(SITE, [...settings(kind, repeat, route), ...set]));
    expect(on.protocols.p.digest).toBe(off.protocols.p.digest);
    expect(on.diagnostics.some(({ path }) => path?.endsWith("repeatAlarms"))).toBe(true);
  });
});

it.each([
  ["flood", true, true],
  ["flood", false, false],
  ["tree", true, false],
])("with route: %s and a limit on alarms: %s, a search tries it: %s", (route, boundsAlarms, isTried) => {
  const scenario = derivedScenarioOf(SITE, [`protocols.p={ kind: deadband, delta: 1 °C, route: ${route} }`]);
  const { parameters } = searchSpace(scenario, () => "", "p", {
    latencyLimitUs: undefined,
    boundsAlarms,
    narrowed: {},
  });
  expect(parameters.some(({ patches }) => patches.some((patch) => "protocols.p.repeatAlarms" in patch))).toBe(isTried);
});
