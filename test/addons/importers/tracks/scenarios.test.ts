/** What a track file supplies to a scenario, and the warnings where the two do not fit. */
import { afterAll, describe, expect, it } from "vitest";
import { inspectFile } from "../../../../src/addons/advise/draft/inspect-log.ts";
import { validateScenario } from "../../../../src/features/validate/index.ts";
import { SetupError } from "../../../../src/run/base/setup-error.ts";
import { build } from "../../../../src/run/setup/build.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SCENARIO = `title: t
duration: 100 s
nodes: { mobility: { kind: file, path: walk } }
channel: { environment: ideal }
radio: { listening: { kind: lpl, interval: 125 ms } }
routing: rpl
traffic: { kind: periodic, every: 10 s, size: 20 B }
protocols: { send-all: }`;
const WALK = "0 900 900 100 940 900\n0 900 920";
const PLACES = "name,lat,lon\ncow,47,8\ngateway,47.0001,8";
const GRID = "nodes.placement=grid";
const tableOf = (...names: string[]) =>
  `time,node,x,y\n${names.map((name) => `0,${name},0,0\n100,${name},9,9`).join("\n")}`;
const builtOf = (text: string, set: string[] = []) =>
  build(scenarioOf(SCENARIO, set), (path) => (path === "walk" ? text : PLACES));

describe("a track file", () => {
  it.each([
    [WALK, [], "node-1 node-2"],
    [`${WALK}\n0 0 0`, [GRID], "node-1 node-2 node-3"],
    [tableOf("74", "12"), [], "74 12"],
    ["$node_(1) set X_ 1\n$node_(1) set Y_ 1", [], "1"],
    [tableOf("cow", "gateway"), [], "cow"],
    [tableOf("cow"), [GRID, "nodes.count=2"], "cow node-2"],
    [tableOf("node-2"), [GRID, "nodes.count=2"], "node-1 node-2"],
  ])("%j with %j names %s", (text, set, names) => {
    expect(builtOf(text, set).world.nodes.map(({ name }) => name)).toEqual([...names.split(" "), "gateway"]);
  });

  it("centres the gateway", () => expect(builtOf(WALK).positions!.at(-1)).toEqual({ x: 920, y: 910 }));

  it("cannot place further nodes", () => expect(() => builtOf(WALK, ["nodes.count=3"])).toThrow(SetupError));

  it("shares the plane of a placement in degrees", () => {
    const text = "time,node,lat,lon\n0,cow,47.0001,8\n100,cow,47.001,8.001";
    const [cow, gateway] = builtOf(text, ["nodes.placement={ kind: file, path: places }"]).positions!;
    expect(cow).toEqual(gateway);
  });

  it("is summarised alike by inspect and validate", () => {
    const summary = { extentM: [40, 20], endS: 100, speedMeanMps: 0.4, speedMaxMps: 0.4 };
    expect(inspectFile(temporary.write("walk", WALK), {}).data).toMatchObject({ tracks: summary });
    const { data } = validateScenario(temporary.write("s.yaml", SCENARIO), []);
    expect(data).toMatchObject({ tracks: [{ ...summary, moving: ["node-1"] }] });
  });
});

it("validate prints the note on a missed fix", () => {
  const noteCount = (text: string) => {
    temporary.write("walk", text);
    return validateScenario(temporary.write("s.yaml", SCENARIO), []).notes!.length;
  };
  expect(noteCount(`${tableOf("a")}\n101,a,,`)).toBe(noteCount(tableOf("a")) + 1);
});

it("inspect guesses no reading in a table of nothing but tracks", () => {
  const text = tableOf("a", "b").replace("time", "time (s)");
  expect(inspectFile(temporary.write("walk", text), {}).answer.headline).toHaveLength(1);
});

describe("the warning", () => {
  const degrees = "time,node,x,y\n0,a,8.54,47.37\n100,a,8.59,47.39";
  const markov = [GRID, "nodes.count=9", "nodes.mobility={ kind: gauss-markov, speed: 1 m/s }"];
  type Case = Parameters<typeof builtOf>;

  it.each<[string, Case, Case]>([
    ["gateway-far", [WALK, [GRID, "nodes.count=2"]], [WALK]],
    ["gateway-moves", [tableOf("0", "1"), ["nodes.count=1"]], [tableOf("0", "gateway"), ["nodes.count=1"]]],
    ["tracks-end-early", [WALK, ["duration=1 h"]], [WALK]],
    ["tracks-after-run", [`${WALK}\n200 900 900`], [WALK]],
    ["track-degrees", [degrees], [degrees.replace("x", "x (m)")]],
    ["placement-folded", ["", [...markov, "nodes.mobility.width=10 m"]], ["", markov]],
  ])("%s appears only where it applies", (code, wrong, right) => {
    const counts = [wrong, right].map(
      (one) => builtOf(...one).diagnostics.filter((found) => found.code === code).length,
    );
    expect(counts).toEqual([1, 0]);
  });
});
