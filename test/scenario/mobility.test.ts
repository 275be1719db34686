/** Mobility as a setting: users' modules, files, sweeps and hunts. */
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { importers } from "../../src/addons/assembled.ts";
import { SearchSpace, type Trial } from "../../src/features/hunt/search-space.ts";
import { shrinkTrial } from "../../src/features/hunt/shrink.ts";
import { parseScenario } from "../../src/loader/load.ts";
import { parametersAt } from "../../src/loader/sweep/cells.ts";
import { loadScenario } from "../../src/platform/node/load-scenario.ts";
import { build } from "../../src/run/setup/build.ts";
import { projects } from "../platform/node/user-modules/project.ts";

const moduleWith = (body: string) => `import { defineMobility } from "resonance-sim/models";
export default defineMobility({ summary: "Any.", *waypoints({ random, normal }) { ${body} } });`;
const directory = projects()({
  "t.csv": "time,node,x,y\n0,node-3,0,0\n10,node-3,10,0\n",
  "walk.ts": moduleWith("for (let atUs = 0; ; atUs += 1e7) yield { atUs, x: random(), y: normal() };"),
  "nan.ts": moduleWith("yield { atUs: 0, x: NaN, y: 0 };"),
  "jump.ts": moduleWith("yield { atUs: 0, x: 0, y: 0 }; yield { atUs: 1, x: 5, y: 0 };"),
});
const BASE = {
  title: "t",
  duration: "1 min",
  radio: { listening: "lpl" },
  routing: "rpl",
  sensor: "vibration",
  protocols: { "send-all": {} },
};
const WALK = { kind: "random-waypoint", speed: "1 m/s" };
const FILE = { kind: "file", path: "t.csv" };
const placement = { kind: "random", width: "20 m", height: "20 m" };
const load = (nodes: object, more = {}) =>
  loadScenario(
    { ...BASE, nodes: { count: 8, placement, ...nodes }, channel: { environment: "ideal" }, ...more },
    { directory },
  );

function starts(nodes: object, more = {}) {
  const { scenario, text } = load(nodes, more);
  return build(scenario, text).world.movement!.tracks.map((track) => track?.waypoints().next().value.x);
}

describe("a mobility module", () => {
  it("draws by seed and node, for a share or a group", () => {
    const mobility = "./walk.ts";
    const all = starts({ mobility });
    expect(new Set(all.filter(Boolean)).size).toBe(8);
    expect(starts({ mobility }, { seed: "other" })[0]).not.toBe(all[0]);
    expect(starts({ mobility: { from: mobility, share: "25 %" } }).filter(Boolean)).toHaveLength(2);
    expect(starts({ groups: [{ who: ["node-3"], mobility }] }).filter(Boolean)).toEqual([all[2]]);
  });

  it.each([
    ["./nan.ts", "[0].x"],
    ["./jump.ts", "[1]"],
  ])("%s is refused at waypoint %s", (mobility, place) => expect(() => starts({ mobility })).toThrow(place));
});

describe("mobility", () => {
  it("needs a placement", () => {
    const loaded = parseScenario(
      { data: { ...BASE, radio: null, nodes: { count: 2, mobility: WALK } } },
      { file: "s.yaml" },
    );
    expect(loaded).toMatchObject({ problems: [{ hint: expect.stringContaining("placement") }] });
  });

  it("is swept by speed and share", () => {
    const sweep = { "nodes.mobility.speed": ["2 m/s", ["3 m/s", "4 m/s"]], "nodes.mobility.share": ["25 %", "50 %"] };
    const space = new SearchSpace(load({ mobility: WALK }, { sweep }));
    expect(space.sweep.axes.map(({ steps }) => steps.length)).toEqual([2, 2]);
    const outcomes = [0, 1].flatMap((step) => {
      const cell = parametersAt(space.sweep.axes, [step, step]);
      const { speedMaxMps, tracks } = space.build(space.setup(cell, 0, 8).trial)!.world.movement!;
      return [speedMaxMps, tracks.filter(Boolean).length];
    });
    expect(outcomes).toEqual([2, 2, 4, 4]);
  });

  it("keeps its density in a hunt's smaller networks", () => {
    const mobility = { ...WALK, width: "40 m" };
    const { trial } = new SearchSpace(load({ mobility, groups: [{ who: ["node-1"], mobility }] })).setup({}, 0, 2);
    const halved = { mobility: { width: "20 m" } };
    expect(trial.nodes).toMatchObject({ count: 2, ...halved, groups: [halved] });
  });

  it.runIf(importers).each([{ mobility: FILE }, { groups: [{ who: ["node-3"], mobility: FILE }] }])(
    "%j is an input, hunted at full size and shrunk to the file's nodes",
    (nodes) => {
      const loaded = load(nodes);
      expect(loaded.files.map(({ absolute }) => absolute)).toEqual([join(directory, "t.csv")]);
      const space = new SearchSpace(loaded);
      const { trial } = space.setup({}, 0, 2);
      expect(trial.nodes!.count).toBe(8);
      const failure = { kind: "expect", protocol: "send-all", property: "p", detail: "" } as const;
      const judge = (one: Trial) => (space.build(one)?.world.movement ? [failure] : []);
      expect(shrinkTrial(space, trial, failure, judge).trial.nodes!.count).toBe(3);
    },
  );
});
