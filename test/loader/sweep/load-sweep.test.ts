// Each test appends lines to HALL, so they start at line 8. `combinations(lines, ...overrides)` lists the swept values of each combination;
// [""] is a single one with nothing swept. `isChoice` marks a tuned parameter, as opposed to a factor.

import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../src/loader/load.ts";
import { cellOverrides, firstCells } from "../../../src/loader/sweep/cells.ts";
import { type LoadSweepOptions, loadSweep } from "../../../src/loader/sweep/load-sweep.ts";
import { readSweep } from "../../../src/loader/sweep/read-sweep.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import { type ProblemDetails, problemAt, problemsIn, readAnyLog } from "../../scenario/support.ts";
import { hasKind } from "../../support/kinds.ts";

const HALL = `duration: 1 h
seed: hall-1
nodes: { count: 10 }
topology: { kind: line }
sensor: { kind: episodes, every: 10 s, episode: { every: 30 min, lasts: 2 min } }
encoder: { kind: level-hdc, range: [20 Hz, 80 Hz] }
protocols: { send-all: , resonance: { threshold: 0.15 } }
`;

/** The syntax of `sweep` and `repeat` in version 0.2.0: a list of values per path, and a number of seeds. */
const FIRST_FORM = `${HALL}sweep: { protocols.resonance.threshold: [0.05, 0.1] }\nrepeat: { seeds: 10 }\n`;

const load = (more: string, options: Partial<LoadSweepOptions> = {}) =>
  loadSweep(HALL + more, { file: "hall.yaml", ...options });

function sweep(more: string, options?: Partial<LoadSweepOptions>) {
  const loaded = load(more, options);
  if (!loaded.ok) throw new Error(loaded.problems.map(formatProblem).join("\n"));
  return loaded;
}

const problems = (more: string, options?: Partial<LoadSweepOptions>) => problemsIn(load(more, options));

const enumerateCells = (axes, except = []) => firstCells(axes, except, [[...axes.keys()]]);

/** Each combination, its values in the order of the axes. */
function combinations(more: string, ...set: readonly string[]): readonly string[] {
  const { axes, except } = sweep(more, { set });
  return [...enumerateCells(axes, except)].map(({ parameters }) => Object.values(parameters).join(", "));
}

describe("a sweep", () => {
  it("accepts the syntax of version 0.2.0", () => {
    const loaded = loadSweep(FIRST_FORM, { file: "hall.yaml" });
    expect(loaded).toMatchObject({
      axes: [{ paths: ["protocols.resonance.threshold"], steps: [[0.05], [0.1]], isChoice: true }],
      seeds: ["hall-1", ...Array.from({ length: 9 }, (_, index) => `hall-1/${index + 2}`)],
    });
  });

  it("has every combination, in the order of the file", () => {
    const all = ["1 h, 10", "1 h, 20", "1 h, 30", "2 h, 10", "2 h, 20", "2 h, 30"];
    expect(combinations("sweep: { duration: [1 h, 2 h], nodes.count: 10..30:10 }")).toEqual(all);
    expect(combinations("", "duration=1 h,2 h", "nodes.count=10,20..30:10")).toEqual(all);
  });

  it("varies settings together, and excludes combinations", () => {
    const more = `sweep:
  together: { nodes.count: [10, 20], duration: [2 h, 60 min] }
  protocols.resonance.ttl: [4, 6]
  except:
    - duration < 90 min and protocols.resonance.ttl = 4
`;
    expect(combinations(more)).toEqual(["10, 2 h, 4", "10, 2 h, 6", "20, 60 min, 6"]);
    expect(combinations(more, "nodes.count=30,40")).toEqual(["30, 2 h, 4", "30, 2 h, 6", "40, 60 min, 6"]);
    expect(combinations(more, "duration=1 h")).toEqual(["10, 6", "20, 6"]);
    expect(combinations(more, "duration=1 h", "sweep.except=null")).toHaveLength(4);
    expect(problems(more, { set: ["nodes.count=1..3"] })).toEqual([
      problemAt("--set nodes.count=1..3", "nodes.count", { found: "2 of duration", expected: "varied together" }),
    ]);
  });

  it.each<[string, readonly string[]]>([
    ["encoder.range=[20 Hz, 80 Hz]", [""]],
    ["encoder.range=[20 Hz, 80 Hz],[10 Hz, 90 Hz]", ["[20 Hz, 80 Hz]", "[10 Hz, 90 Hz]"]],
    ["battery={kind: kibam, capacity: 1000 mAh}, linear", ["{kind: kibam, capacity: 1000 mAh}", "linear"]],
    ["topology={kind: file, path: 'a,b.csv'}", [""]],
    ["nodes.prefix='a','b'", ["a", "b"]],
    ["title=Ten machines, one gateway", [""]],
    ["nodes.count=10", [""]],
    ["radio.txPower=0 dBm,-4 dBm", ["0 dBm", "-4 dBm"]],
  ])("distinguishes a single value from a list: --set %s", (set, values) => {
    expect(combinations("", set)).toEqual(values);
  });

  it("uses the last --set of each setting", () => {
    const more = "sweep: { nodes.count: [10, 20], duration: 3 h }";
    expect(combinations(more, "nodes.count=5")).toEqual([""]);
    expect(combinations(more, "nodes.count=5", "nodes.count=6,7")).toEqual(["6", "7"]);
    const loaded = sweep(more, { set: ["nodes.count=5"] }).scenario({});
    expect(loaded).toMatchObject({ scenario: { settings: { nodes: { count: 5 }, duration: 3 * 3600e6 } } });
  });

  it("removes duplicate values, with a note", () => {
    const { axes, notes } = sweep("sweep: { duration: [60 min, 1 h, 2 h], nodes.count: [10, 10] }");
    expect(axes).toMatchObject([{ steps: [["60 min"], ["2 h"]] }]);
    expect(notes).toEqual([expect.stringContaining("duration"), expect.stringContaining("nodes.count")]);
  });

  it.each([
    ["protocols.resonance={threshold: 0.1},{threshold: 0.2}", true],
    ["radio.listening=always,lpl", true],
    ["radio.leaves.x=1,2", true],
    ["radio.leavesx=1,2", false],
    ["nodes.count=10,20", false],
  ])("distinguishes tuned parameters from factors: %s", (set, isChoice) => {
    expect(readSweep({}, [set])).toMatchObject({ axes: [{ isChoice }] });
  });

  it("gives each combination the same scenario as the equivalent overrides", () => {
    const set = ["protocols.resonance.threshold=0.1..0.3:0.1", "battery=kibam,linear", "radio.txPower=4 dBm"];
    const { axes, except, seeds, scenario } = sweep("", { set, seeds: 2 });
    for (const { parameters } of enumerateCells(axes, except)) {
      for (const seed of seeds) {
        const overrides = ["radio.txPower=4 dBm", ...cellOverrides(parameters)];
        expect(scenario(parameters, seed)).toStrictEqual(
          parseScenario(HALL, { file: "hall.yaml", set: overrides, seed }),
        );
      }
    }
  });

  it.runIf(hasKind("csv"))(
    "resolves paths against the scenario's directory, or the working directory for --set",
    () => {
      const more = "sweep: { sensor: [{ kind: csv, file: a.csv }], sensor.windows: w.json }";
      const files = (set: readonly string[]) => {
        const study = sweep(more, { file: "scenarios/hall.yaml", workingDirectory: "/work", set, read: readAnyLog });
        return [...enumerateCells(study.axes)].map(({ parameters }) => {
          const loaded = study.scenario(parameters);
          return loaded.ok && loaded.scenario.settings.sensor;
        });
      };
      expect(files([])).toMatchObject([{ file: "a.csv", windows: "w.json" }]);
      expect(files(["sensor.windows=w.json,v.json"])).toMatchObject([
        { file: "a.csv", windows: "../w.json" },
        { file: "a.csv", windows: "../v.json" },
      ]);
    },
  );

  it.each<[string, string, string, ProblemDetails]>([
    // [line, line:column of the problem, its setting, substrings of its fields]
    ["sweep: 5", "8:8", "sweep", { found: "5", expected: "settings to vary" }],
    ["sweep: { nodes: { count: [1, 2] } }", "8:17", "sweep.nodes", { found: "(count)", expected: "range" }],
    ["sweep: { nodes.count: [] }", "8:23", "sweep.nodes.count", { expected: "1 to 100000" }],
    ["sweep: { nodes.count: 5..1 }", "8:23", "sweep.nodes.count", { found: '"5..1"', expected: "smaller" }],
    ["sweep: { nodes.count: [10, 0] }", "8:23", "nodes.count", { found: "0", expected: "1 to 1000000" }],
    ["sweep: { nodes.cuont: [1, 2] }", "8:23", "nodes.cuont", { found: "unknown key", expected: "count, " }],
    ["sweep: { a b: [1, 2] }", "8:10", "sweep.a b", { found: '"a b"', expected: "dots" }],
    ["sweep: { seed: [1, 2] }", "8:10", "sweep.seed", { hint: "repeat: {" }],
    ["sweep: { title: [a, b] }", "8:10", "sweep.title", { found: "title", expected: "protocol settings" }],
    ["sweep: { together: [5] }", "8:21", "sweep.together", { found: "5", expected: "varied together" }],
    [
      "sweep: { nodes.count: [1, 2], together: { nodes.count: [3, 4] } }",
      "8:56",
      "nodes.count",
      { found: "second time" },
    ],
    ["sweep: { nodes.count: [1, 2], except: [nodes.cuont > 1] }", "8:40", "sweep.except", { hint: "nodes.count" }],
    [
      "sweep: { nodes.count: [1, 2], except: [nodes.count] }",
      "8:40",
      "sweep.except",
      { found: '"nodes.count"', expected: "condition" },
    ],
    [
      "sweep: { nodes.count: [1, 2], except: [nodes.count > many] }",
      "8:40",
      "sweep.except",
      { expected: "ordered values" },
    ],
    ["sweep: { nodes.count: [1, 2], except: [nodes.count < 9] }", "8:31", "sweep.except", { found: "excluded" }],
    [
      "sweep: { nodes.count: 1..2000, protocols.resonance.ttl: 1..2000 }",
      "8:1",
      "sweep",
      { found: "4000000 combinations" },
    ],
    ["repeat: { seeds: 0 }", "8:9", "repeat", { found: "0", expected: "1 to 100000" }],
    ["repeat: { sedes: 5 }", "8:9", "repeat", { found: "sedes", expected: "seeds: 10" }],
    ["repeat: { seeds: [''] }", "8:9", "repeat", { expected: "seeds: 10" }],
    ["tilte: Hall", "8:1", "tilte", { found: "unknown key", expected: "title" }],
  ])("reports one problem for %s", (more, location, path, details) => {
    expect(problems(more)).toEqual([problemAt(location, path, details)]);
  });

  it.each<[string, string, ProblemDetails]>([
    ["nodes.count=10,0", "nodes.count", { found: "0", expected: "1 to 1000000" }],
    ["seed=1,2", "seed", { found: "seeds", expected: "protocol settings" }],
    ["nodes.count", "", { found: '"nodes.count"', expected: "path=value" }],
    ["battery.capacity=1 mAh", "battery.capacity", { expected: "outside of battery" }],
  ])("reports one problem for --set %s", (set, path, details) => {
    expect(problems("sweep: { battery: [kibam, linear] }", { set: [set] })).toEqual([
      problemAt(`--set ${set}`, path, details),
    ]);
  });
});

describe("any sweep", () => {
  it("either loads or reports problems, and never throws", async () => {
    const path = fc.constantFrom(
      "nodes.count",
      "sensor",
      "protocols.resonance.ttl",
      "together",
      "except",
      "constructor",
      "a b",
    );
    const word = fc.constantFrom(
      "1..5",
      "5..1",
      "1 s..1 h:x2",
      "nodes.count > 3",
      "constructor = 2",
      "",
      "~",
      "[",
      "9".repeat(300),
    );
    const value = fc.oneof(word, fc.jsonValue({ maxDepth: 2 }), fc.array(word), fc.dictionary(path, fc.array(word)));
    const sets = fc.array(
      fc.tuple(path, word, word).map(([key, a, b]) => `${key}=${a},${b}`),
      { maxLength: 2 },
    );
    await fc.assert(
      fc.property(fc.oneof(value, fc.dictionary(path, value)), value, sets, (varied, repeat, set) => {
        const loaded = load(`sweep: ${JSON.stringify(varied)}\nrepeat: ${JSON.stringify(repeat)}`, { set });
        if (loaded.ok) expect(loaded.seeds.length).toBeGreaterThan(0);
        else expect(loaded.problems.map(formatProblem).join()).toMatch(/: found .+, expected .+\./);
      }),
      { numRuns: 200 },
    );
  });
});

describe("the seeds of a study", () => {
  it("are the listed seeds, verbatim and without duplicates", () => {
    expect(sweep("repeat: { seeds: [007, 1e3, hall, 007] }").seeds).toEqual(["007", "1e3", "hall"]);
  });

  it("are all different, and a larger study begins with those of a smaller one", () => {
    const of = (seeds: number) => sweep("repeat: { seeds: [a, a/2, b] }", { seeds }).seeds;
    expect(of(2)).toEqual(["a", "a/2"]);
    expect(of(5)).toEqual(["a", "a/2", "b", "a/3", "a/4"]);
  });

  it("begin with the scenario's seed", () => {
    expect(sweep("").seeds).toEqual(["hall-1"]);
    expect(sweep("", { seeds: 2, seed: "007" }).seeds).toEqual(["007", "007/2"]);
  });
});

describe("listed seeds", () => {
  it.each([
    [{}, ["north", "south"]],
    [{ set: ["seed=null"] }, ["north", "south"]],
    [{ seed: "other" }, ["other", "other/2"]],
    [{ set: ["seed=other"] }, ["other", "other/2"]],
    [{ seed: "other", seeds: 3 }, ["other", "other/2", "other/3"]],
  ])("give way only to a seed from the command line: %j", (options, seeds) => {
    expect(sweep("repeat: { seeds: [north, south] }", options).seeds).toEqual(seeds);
  });
});
