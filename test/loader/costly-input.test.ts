/** Input whose parts are each within their limits, but whose product or meaning is not. */
import { describe, expect, it } from "vitest";
import { parseScenario } from "../../src/loader/load.ts";
import { loadSweep } from "../../src/loader/sweep/load-sweep.ts";
import { build } from "../../src/run/setup/build.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import { problemsIn } from "../scenario/support.ts";
import { scenarioOf } from "../support/scenarios.ts";

const SITE = `
duration: 10 min
nodes: { count: 4, placement: { kind: grid, spacing: 20 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: vibration }
protocols: [mqtt]
`;
const file = "test.yaml";
const pathsRefusedIn = (text: string) => problemsIn(parseScenario(text, { file })).map(({ path }) => path);

it.each([
  ["a text", (long: string) => long],
  ["a key", (long: string) => `{ ? ${long} : 1 }`],
])("aliases that repeat %s are refused by their length", (_, wrap) => {
  const isRefused = (aliases: number) => {
    const text = `${SITE}description: &long ${wrap("x".repeat(100_000))}\nshow: [${Array(aliases).fill("*long")}]`;
    return problemsIn(parseScenario(text, { file })).some(({ found }) => found.includes("aliases"));
  };
  expect([20, 50].map(isRefused)).toEqual([false, true]);
});

describe("a hysteresis", () => {
  const alarm = (hysteresis: number) => `alarm: { outside: [40 Hz, 60 Hz], hysteresis: ${hysteresis} Hz }`;

  it("must let an alarm end", () => {
    expect([9.9, 10].map((size) => pathsRefusedIn(`${SITE}audience: { ${alarm(size)} }`))).toEqual([
      [],
      ["audience.alarm.hysteresis"],
    ]);
  });

  it("must do so at a single limit too, where the readings decide it", () => {
    const buildWith = (hysteresis: number) => () =>
      build(
        scenarioOf(SITE, [
          "duration=6 h",
          "sensor={ kind: episodes, every: 10 s, baseline: 50 Hz, noise: 1 Hz, episode: { every: 30 min, lasts: 1 min, magnitude: [15 Hz, 30 Hz], direction: up } }",
          `audience.alarm={ above: 60 Hz, hysteresis: ${hysteresis} Hz }`,
        ]),
        () => "",
      );
    expect(buildWith(5)).not.toThrow();
    expect(buildWith(20)).toThrow(expect.objectContaining({ path: ["audience", "alarm", "hysteresis"] }));
  });

  it("must do so for single nodes too", () => {
    const text = `${SITE}audience: { perNode: [{ node: node-1, ${alarm(15)} }] }`;
    expect(pathsRefusedIn(text)).toEqual(["audience.perNode[0].alarm.hysteresis"]);
  });
});

it("a site with too many links is refused before they are built", () => {
  const scenario = scenarioOf(SITE, ["nodes.count=12000", "nodes.placement.spacing=0.1 m"]);
  expect(() => build(scenario, () => "")).toThrow(expect.objectContaining({ path: ["nodes", "placement"] }));
});

describe("a variant", () => {
  const problemsOf = (variant: string) =>
    problemsIn(loadSweep(`${SITE}sweep: { variants: { layout: { plain: {}, ${variant} } } }`, { file }));

  it("has no control character in its name", () => {
    expect(['"a b": {}', '"a\\tb": {}'].map((variant) => problemsOf(variant).length)).toEqual([0, 1]);
    expect(problemsOf('"a\\eb": {}').map(formatProblem).join()).not.toMatch(/\p{Cc}/u);
  });

  it("with a huge path gets a short message", () => {
    const lines = problemsOf(`long: { ? ${Array(20_000).fill("radio").join(".")} : 1 }`).map(formatProblem);
    expect(lines.length).toBeGreaterThan(0);
    expect(lines.join().length).toBeLessThan(2000);
  });
});
