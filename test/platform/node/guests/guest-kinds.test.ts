/**
 * A protocol can be a Node program or WebAssembly firmware ("guests"). `project(files)` writes a temporary folder, which also holds an
 * example protocol module, gossip.ts. `calledIn` runs the command line there; exit code 2 means bad input. The code gate guards the
 * execution of a result folder's code, and a digest is a hash of a run's events.
 */
import { cpSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { run, ScenarioError } from "../../../../src/index.ts";
import { loadScenario } from "../../../../src/platform/node/load-scenario.ts";
import { calledIn } from "../../../cli/call.ts";
import { resonance } from "../../../cli/launch.ts";
import { sweepHere } from "../../../support/threads-here.ts";
import { gossipWith, projects } from "../user-modules/project.ts";

const project = projects();
sweepHere();

const scenarioWith = (entry: string) => `title: Guests
duration: 1 min
nodes: { count: 2 }
topology: { kind: complete, link: { kind: ideal, latency: 2 ms } }
sensor: { kind: vibration, every: 10 s }
protocols: { mine: ${entry} }
`;
const PROGRAM = scenarioWith("{ program: ./main.ts, env: { PAD: 0 } }");
const SIZE_FILE = "node_modules/size/index.js";
const programProject = (others = {}) =>
  project({
    "s.yaml": PROGRAM,
    "main.ts": `import { createSocket } from "node:dgram"; import { gateway, onSample } from "resonance-sim/node"; import size from "size";
const socket = createSocket("udp4");
onSample(() => socket.send(Buffer.alloc(size + Number(process.env.PAD)), 5000, gateway));`,
    "node_modules/size/package.json": '{ "name": "size", "version": "1.0.0" }',
    [SIZE_FILE]: "module.exports = 10;",
    ...others,
  });

/** A module with one page of memory and an empty `setup`. Its custom section holds bytes that are no UTF-8. */
const FIRMWARE = Buffer.from(
  "0061736d01000000 010401600000 03020100 0503010001 071202066d656d6f72790200057365747570 0000 0a040102000b 00040178fffe".replaceAll(
    " ",
    "",
  ),
  "hex",
);
/** The same with 127 pages. */
const LARGE_FIRMWARE = Buffer.from(FIRMWARE.toString("hex").replace("0503010001", "050301007f"), "hex");
function firmwareProject(bytes = FIRMWARE) {
  const folder = project({ "s.yaml": scenarioWith("{ firmware: ./f.wasm }") });
  writeFileSync(join(folder, "f.wasm"), bytes);
  return folder;
}

async function succeeds(folder: string, ...words: string[]) {
  const ended = await calledIn(folder, ...words);
  expect(ended, ended.stderr).toMatchObject({ code: 0 });
  return ended;
}

it.each([
  ["security", () => programProject(), ["security=tls"]],
  [
    "radio",
    () => programProject(),
    [
      "topology=null",
      "nodes.placement={ kind: grid, spacing: 9 m }",
      "channel.environment=ideal",
      "radio={ kind: lora, listening: windows, region: us915, preset: DR0 }",
    ],
  ],
  ["nodes", () => firmwareProject(LARGE_FIRMWARE), ["topology=line", "nodes.count=600"]],
])("refuses a guest at %s alike in validate, run and the library", async (path, makeProject, set) => {
  const folder = makeProject();
  const call = (command: string) => calledIn(folder, command, "./s.yaml", ...set.flatMap((one) => ["--set", one]));
  const { code, stderr } = await call("validate");
  expect([code, stderr]).toEqual([2, expect.stringContaining(` ${path}: found`)]);
  expect(await call("run")).toMatchObject({ code, stderr });
  await expect(async () => run(loadScenario(join(folder, "s.yaml"), { set }))).rejects.toThrow(ScenarioError);
});

describe("the program and firmware keys", () => {
  it("select the protocol kind, unless a module has its own setting of that name", () => {
    const module = gossipWith("parameters: {", 'parameters: { firmware: { type: "text", doc: "Its version." },');
    const folder = project({ "s.yaml": scenarioWith("{ from: ./gossip.ts, firmware: old }"), "gossip.ts": module });
    const kindIn = (at: string) => loadScenario(join(at, "s.yaml")).scenario.settings.protocols.mine.kind;
    expect([folder, firmwareProject()].map(kindIn)).toEqual([expect.stringMatching(/^gossip/), "firmware"]);
  });

  it.each([
    ["{ gatewayProgram: ./gossip.ts }", ["program"]],
    // A protocol's module is no program, and the project has no firmware, so these have two errors.
    ["{ program: ./gossip.ts, firmware: ./f.wasm }", ["program", "firmware"]],
    ["{ firmware: ./f.wasm, env: { A: [1] } }", ["firmware", "env.A"]],
    ["{ firmware: ./absent.wasm }", ["firmware"]],
  ])("are checked: %s", (entry, keys) => {
    const problems = keys.map((key) => expect.objectContaining({ path: `protocols.mine.${key}` }));
    expect(() => loadScenario({ text: scenarioWith(entry) }, { directory: project() })).toThrow(
      expect.objectContaining({ problems }),
    );
  });

  it("refuse gatewayProgram in a network without gateways", async () => {
    const text = PROGRAM.replace("env:", "gatewayProgram: ./main.ts, env:").replace(/^sensor.*\n/m, "");
    const { code, stderr } = await calledIn(programProject({ "s.yaml": text }), "validate", "./s.yaml");
    expect(code).toBe(2);
    expect(stderr).toContain("protocols.mine.gatewayProgram");
  });

  it.each([
    ["deep", 2],
    ["light", 0],
  ])("allow a program only where sleep keeps its connections: %s", async (sleep, expected) => {
    const text = PROGRAM.replace("count: 2", "count: 2, board: esp32").replace(
      /^topology.*/m,
      `topology: complete\nradio: { kind: wifi, sleep: ${sleep} }`,
    );
    const { code, stderr } = await calledIn(programProject({ "s.yaml": text }), "validate", "./s.yaml");
    expect([code, stderr.includes("protocols.mine.program")], stderr).toEqual([expected, expected === 2]);
  });
});

describe.each([
  ["a program", programProject, "main.bundle.js"],
  ["firmware", firmwareProject, "f.wasm"],
])("the result folder of %s", (_, create, copy) => {
  it("replays and resumes without its project, behind the code gate", async () => {
    const [folder, elsewhere] = [create(), project()];
    await succeeds(folder, "run", "./s.yaml", "--out", "./out", "--save-at", "30 s");
    cpSync(join(folder, "out"), join(elsewhere, "out"), { recursive: true });
    rmSync(folder, { recursive: true });
    await succeeds(elsewhere, "replay", "./out", "--trust-code", "--verify");
    await succeeds(elsewhere, "resume", "./out", "--trust-code");
    const refused = await calledIn(elsewhere, "replay", "./out", "--no-code");
    expect(refused.code).toBe(2);
    expect(refused.stderr).toContain(`code-1/${copy}`);
  });
});

describe("a sweep of a program", () => {
  it("varies its environment variables, repeats a cell, and reruns when a package changes", async () => {
    const folder = programProject({ "s.yaml": `${PROGRAM}sweep: { protocols.mine.env.PAD: [0, 10] }\n` });
    const digests = async () => {
      await succeeds(folder, "sweep", "./s.yaml", "--seeds", "1", "--out", "./out");
      const { stdout } = await succeeds(folder, "results", "./out", "--format", "json");
      return JSON.parse(stdout).map(({ digest }) => digest);
    };
    const [tenBytes, twentyBytes] = await digests();
    expect(tenBytes).not.toBe(twentyBytes);
    await succeeds(folder, "run", "./out", "--cell", "1", "--seed", "1", "--trust-code");
    writeFileSync(join(folder, SIZE_FILE), `${readFileSync(join(folder, SIZE_FILE))} module.exports += 10;`);
    expect((await digests())[0]).toBe(twentyBytes);
  });
});

describe("an endless loop in a program", () => {
  it("ends the command with an error that names file and node", () => {
    const main = 'import { isGateway } from "resonance-sim/node"; while (isGateway) await null;';
    const cwd = programProject({ "main.ts": main });
    const { code, stderr } = resonance(["run", "s.yaml"], { cwd, env: { RESONANCE_CALLBACK_LIMIT_S: "0.3" } });
    expect(code).toBe(2);
    expect(stderr).toMatch(/main\.ts: .* of gateway /);
  });
});

it("only the entry file is the main module", async () => {
  const checkMain = (name) => `import { fileURLToPath } from "node:url";
    console.log("${name}", import.meta.main, process.argv[1] === fileURLToPath(import.meta.url));`;
  const folder = project({
    "s.yaml": `{ title: Main, duration: 1 min, nodes: { count: 2 }, topology: { kind: line },
      sensor: { kind: vibration, every: 10 s }, protocols: { mine: { program: ./main.mjs } } }`,
    "main.mjs": `import "./other.mjs"; ${checkMain("main")}`,
    "other.mjs": checkMain("other"),
  });
  await succeeds(folder, "run", join(folder, "s.yaml"), "--out", join(folder, "out"));
  const log = readFileSync(join(folder, "out/log.txt"), "utf8");
  expect(log.match(/(?<=node-1: ).*/g)).toEqual(["other false false", "main true true"]);
});
