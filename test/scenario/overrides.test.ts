// Overrides are the `--set path=value` arguments. `settings` has internal units (times in µs), and `readable` is the form written to files.
// `problemAt` takes a location (the override, or line:column), a setting's path, and substrings of the problem's fields.

import { resolve } from "node:path";
import { describe, expect, it } from "vitest";
import { parseScenario } from "../../src/loader/load.ts";
import { collectFiles } from "../../src/scenario/file-references.ts";
import { readOverrides, staleKindHint } from "../../src/scenario/overrides.ts";
import { formatProblem } from "../../src/scenario/problem.ts";
import { hasKind } from "../support/kinds.ts";
import { type ProblemDetails, problemAt, problemsIn, readAnyLog } from "./support.ts";

const FILE = `title: A trace
nodes: { count: 2 }
topology: { kind: ring }
sensor: ${hasKind("csv") ? "{ kind: csv, file: data/machine.csv }" : "vibration"}
audience: all
protocols: { send-all: , deadband: { delta: 5 } }
`;
const WORKING_DIRECTORY = resolve("/home/someone");

function load(set: readonly string[], seed?: string) {
  const options = { file: "scenarios/trace.yaml", set, workingDirectory: WORKING_DIRECTORY, read: readAnyLog };
  return parseScenario(FILE, seed === undefined ? options : { ...options, seed });
}

function scenario(set: readonly string[], seed?: string) {
  const result = load(set, seed);
  if (!result.ok) throw new Error(result.problems.map(formatProblem).join("\n"));
  return result.scenario;
}

const problems = (set: readonly string[]) => problemsIn(load(set));

describe("overrides", () => {
  it("replace values, create missing mappings, and take precedence over earlier overrides", () => {
    const { settings } = scenario(["nodes.count=7", "topology.link.latency=3 ms", "nodes.count=9", "battery=kibam"]);
    expect(settings.nodes.count).toBe(9);
    // A latency is a [low, high] range.
    expect(settings.topology?.link.latency).toEqual([3000, 3000]);
    expect(settings.battery.kind).toBe("kibam");
  });

  it("set protocol settings, even of empty entries, and add protocols", () => {
    const { protocols } = scenario(["protocols.send-all.ttl=9", "protocols.wide={kind: deadband, delta: 8}"]).settings;
    expect(protocols["send-all"]).toMatchObject({ kind: "send-all", ttl: 9 });
    expect(protocols.wide).toMatchObject({ kind: "deadband", delta: 8 });
  });

  it("are parsed as YAML, with an empty value meaning default settings", () => {
    const { settings } = scenario([
      "audience={who: sink, alarm: {outside: [40, 60]}}",
      "battery=",
      "protocols.deadband.jitter=1 s",
      "title='a=b'",
    ]);
    expect(settings.audience.alarm?.outside).toEqual([40, 60]);
    expect(settings.title).toBe("a=b");
    expect(settings.battery.kind).toBe("linear");
  });

  it.runIf(hasKind("csv"))("with null remove a setting or add a protocol", () => {
    const windows = "sensor.windows=mine/windows.json";
    expect(scenario([windows]).settings.sensor).toHaveProperty("windows");
    for (const nothing of ["sensor.windows=null", "sensor.windows=", "sensor.windows=~"]) {
      const { settings, readable } = scenario([windows, nothing]);
      expect(settings.sensor).not.toHaveProperty("windows");
      expect(readable.sensor).not.toHaveProperty("windows");
    }
    expect(scenario(["nodes.count=null"]).settings.nodes.count).toBeUndefined();
    expect(problems(["sensor.file=null"])[0]).toEqual(
      problemAt("--set sensor.file=null", "sensor.file", { found: "nothing" }),
    );
    expect(Object.keys(scenario(["protocols.mqtt=null"]).settings.protocols)).toContain("mqtt");
  });

  it("expand a short form when one of its settings is set", () => {
    const { settings } = scenario(["audience.tolerance=5", "topology=line", "topology.link=lossy", "battery=kibam"]);
    expect(settings.audience).toMatchObject({ who: "all", tolerance: 5 });
    const changes = [
      "topology=line",
      "topology.link=lossy",
      "topology.link.loss=2 %",
      "topology.link.loss.rate=3 %",
      "topology.link.retries=1",
      "protocols.narrow=deadband",
      "protocols.narrow.delta=3",
      "encoder=level-hdc",
      "encoder.dimensions=512",
      "encoder.range=auto",
    ];
    const changed = scenario(changes).settings;
    expect(changed.topology).toMatchObject({ kind: "line", link: { kind: "lossy", retries: 1, loss: { rate: 0.03 } } });
    expect(changed.protocols.narrow).toMatchObject({ kind: "deadband", delta: 3 });
    expect(changed.encoder).toMatchObject({ dimensions: 512 });
  });

  it("leave the hash of the scenario text unchanged", () => {
    expect(scenario(["nodes.count=7"]).sha256).toBe(scenario([]).sha256);
    expect(scenario(["nodes.count=7"]).readable).toMatchObject({ nodes: { count: 7 } });
  });

  it("replace the seed", () => {
    expect(scenario([], "hall-7").settings.seed).toBe("hall-7");
    expect(scenario(["seed=3"], "4").settings.seed).toBe("4");
    expect(scenario(["seed=1e3"]).settings.seed).toBe("1e3");
    expect(problemsIn(load([], ""))).toEqual([problemAt('--seed ""', "seed", { found: '""' })]);
  });

  it.each<[string, string, ProblemDetails]>([
    ["nodes.count=0", "nodes.count", { found: "0", expected: "1 to 1000000" }],
    ["nodes.cuont=4", "nodes.cuont", { found: "unknown key", expected: "count, " }],
    ["nods.count=4", "nods", { found: "unknown key", expected: "title, " }],
    ["nodes={cuont: 4}", "nodes.cuont", { found: "unknown key", expected: "count, " }],
    ["nodes.count", "", { found: '"nodes.count"', expected: "path=value" }],
    ["=4", "", { found: '""', expected: "dots" }],
    ["a..b=4", "", { found: '"a..b"', expected: "dots" }],
    ["__proto__.x=4", "", { found: '"__proto__.x"', expected: "dots" }],
    ["title=[1", "title", { found: 'unclosed "["', hint: '"]"' }],
    ["title=*x", "title", { found: "*x", expected: "&x" }],
    ["nodes.board=nrf52", "nodes.board", { hint: "nrf52840" }],
    ["audience=everyone", "audience.who", { hint: "mean all" }],
    ["repeat=[3]", "repeat", { found: "a list", expected: "{ seeds: 10 }" }],
    ["seed=''", "seed", { found: '""', expected: "one character" }],
  ])("report a problem in --set %s", (set, path, details) => {
    expect(problems([set])[0]).toEqual(problemAt(`--set ${set}`, path, details));
  });

  it("reject a path of more than 16 names", () => {
    expect(problems([`${Array(50).fill("a").join(".")}=1`])[0].expected).toContain("16 names");
  });

  it("report a member of a plain value at that value's position in the file", () => {
    const [first] = problems(["title.x=5"]);
    expect(first).toEqual(problemAt("1:8", "title", { found: '"A trace"', expected: "settings" }));
    expect(first.file).toBe("scenarios/trace.yaml");
  });

  it("that change a kind get a hint on how to drop the previous kind's settings", () => {
    const field = FILE.replace(/^topology.*$/m, "radio: { kind: ieee802154, queue: 4, retries: 2, coordinator: 1 }");
    const loaded = parseScenario(field, { file: "a.yaml", set: ["radio.kind=lora"] });
    expect(problemsIn(loaded).map(({ hint }) => hint)).toContainEqual(expect.stringContaining("--set radio=lora"));
  });

  it("that change a kind leave the remedy of a wrong value as it is without them", () => {
    const remedies = (kind, set) => {
      const loaded = parseScenario(`${FILE}battery: { kind: ${kind}, temperature: -20 °C }`, { file: "a.yaml", set });
      return problemsIn(loaded).map(({ path, remedy }) => [path, remedy]);
    };
    expect(remedies("cr2477", [])).toEqual([["battery.temperature", expect.any(String)]]);
    expect(remedies("cr2032", ["battery.kind=cr2477"])).toEqual(remedies("cr2477", []));
  });

  it("that lack a setting of the new kind get a hint that fits where they were written", () => {
    const { overrides } = readOverrides(["topology.kind=small-world"], undefined);
    const inFile = overrides.map((one) => ({ ...one, isInFile: true }));
    const path = ["topology", "rewire"];
    expect(staleKindHint(overrides, path, true)).toContain('--set "topology={ kind: small-world, rewire:');
    expect(staleKindHint(inFile, path, true)).toContain("topology: [{ kind: small-world, rewire:");
    expect(staleKindHint(inFile, path, true)).not.toContain("--set");
  });

  it("are reported together with the file's problems", () => {
    expect(problems(["nodes.count=0", "oops", "topology.kind=rnig"])).toHaveLength(3);
  });
});

describe.runIf(hasKind("csv"))("file paths", () => {
  it("are relative to the scenario's directory, or to the working directory in overrides", () => {
    const directory = resolve(WORKING_DIRECTORY, "scenarios");
    expect(collectFiles(scenario([]).settings, directory)).toEqual([
      { path: ["sensor", "file"], written: "data/machine.csv", absolute: resolve(directory, "data/machine.csv") },
    ]);
    const { settings, readable } = scenario([
      "sensor.windows=mine/windows.json",
      "topology={kind: file, path: /edges.txt}",
    ]);
    expect(collectFiles(settings, directory)).toEqual([
      { path: ["topology", "path"], written: "../../../edges.txt", absolute: resolve("/edges.txt") },
      { path: ["sensor", "file"], written: "data/machine.csv", absolute: resolve(directory, "data/machine.csv") },
      {
        path: ["sensor", "windows"],
        written: "../mine/windows.json",
        absolute: resolve(WORKING_DIRECTORY, "mine/windows.json"),
      },
    ]);
    expect(readable).toMatchObject({ sensor: { windows: "../mine/windows.json" } });
  });
});
