/**
 * `project()` makes a folder with gossip.ts (the example protocol `GOSSIP`) and s.yaml, which runs it as `mine` beside `deadband` on four
 * nodes and a gateway. `calledIn` runs the command line there. Equal digests (hashes of a run's events) mean identical runs.
 */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { USER_CODE_NOTICE } from "../../../../src/addons/browser/embed/page-simulator.ts";
import { loadScenario, run, sweep } from "../../../../src/index.ts";
import { scanModule } from "../../../../src/platform/node/user-modules/load-module.ts";
import { defineProtocol } from "../../../../src/protocol.ts";
import { calledIn } from "../../../cli/call.ts";
import { resonance } from "../../../cli/launch.ts";
import { GOSSIP, gossipWith, projects, SCENARIO } from "./project.ts";

const project = projects();
const digestIn = ({ stdout }: { stdout: string }) => JSON.parse(stdout).protocols.mine.digest as string;
const WITHOUT_MINE = SCENARIO.replace(/ {2}mine:.*\n/, "");

/** A module that imports a number from each of two files with the same name, in TypeScript's import styles. */
const multiFileModule = ({ a }: { a: number }) => ({
  "package.json": '{ "type": "commonjs" }',
  "s.yaml": SCENARIO.replace("./gossip.ts", "./src/gossip.ts"),
  "src/gossip.ts": `import { a } from "./a/n"; import { b } from "../n.js";\n${gossipWith("<= delta", "<= delta * a * b")}`,
  "src/a/n.ts": `export const a: number = ${a};`,
  "n.ts": "export const b: number = 2;",
});

describe("a run with a user protocol", () => {
  it("is stored with all its code, and replays elsewhere", async () => {
    const folder = project(multiFileModule({ a: 1 }));
    const first = await calledIn(
      folder,
      "run",
      "./s.yaml",
      "--out",
      "./out",
      "--json",
      "--trace",
      "--save-at",
      "2 min",
    );
    const elsewhere = project();
    cpSync(join(folder, "out"), join(elsewhere, "out"), { recursive: true });
    rmSync(folder, { recursive: true });
    expect((await calledIn(elsewhere, "replay", "./out", "--trust-code")).stdout).toContain(digestIn(first));
    expect(digestIn(await calledIn(elsewhere, "resume", "./out", "--trust-code", "--json"))).toBe(digestIn(first));
    const forked = await calledIn(
      elsewhere,
      "resume",
      "./out",
      "--trust-code",
      "--json",
      "--set",
      "protocols.mine.ttl=0",
    );
    expect(digestIn(forked)).not.toBe(digestIn(first));
    expect(readdirSync(join(elsewhere, "out/trace")).join()).toContain("mine");
  });

  it("differs under diff from a run with changed code", async () => {
    const [before, after] = [project(multiFileModule({ a: 1 })), project(multiFileModule({ a: 0 }))];
    for (const folder of [before, after]) await calledIn(folder, "run", "./s.yaml", "--out", "./out");
    const { code, stdout } = await calledIn(before, "diff", "./out", join(after, "out"), "--trust-code", "--json");
    const differs = JSON.parse(stdout).comparisons.map(({ first }) => first !== null);
    // The protocols are `mine` and `deadband`.
    expect(code).toBe(1);
    expect(differs).toEqual([true, false]);
  });

  it("cannot be forked with other settings unless its nodes have snapshot and restore", async () => {
    const folder = project({ "gossip.ts": gossipWith("restore(state)", "other(state)") });
    await calledIn(folder, "run", "./s.yaml", "--out", "./out", "--save-at", "2 min");
    const { stderr } = await calledIn(folder, "resume", "./out", "--trust-code", "--set", "protocols.mine.ttl=0");
    expect(stderr).toMatch(/snapshot\(\).*restore\(state\)/);
  });

  it("cannot change the neighbour lists of other protocols", () => {
    const deadbandDigestBeside = (gossip: string) => {
      const file = join(project({ "gossip.ts": gossip }), "s.yaml");
      const { result } = run(loadScenario(file, { set: ["audience=all"] }));
      return result.protocols.deadband!.digest;
    };
    expect(deadbandDigestBeside(gossipWith("lastSent = value;", "host.neighbours().pop();"))).toBe(
      deadbandDigestBeside(GOSSIP),
    );
  });

  it("keeps two modules with the same name and text apart", () => {
    const gossip = gossipWith("<= delta", '<= (import.meta.dirname.endsWith("x") ? 0 : 99)');
    const text = `${WITHOUT_MINE}  x: { from: x/g.ts, delta: 1 Hz }\n  y: { from: y/g.ts, delta: 1 Hz }\n`;
    const folder = project({ "s.yaml": text, "x/g.ts": gossip, "y/g.ts": gossip });
    const { x, y } = run(loadScenario(join(folder, "s.yaml"))).result.protocols;
    expect(x!.metrics.transmissions).toBeGreaterThan(y!.metrics.transmissions);
  });

  it("finds the module with --only and with --set, from any folder", async () => {
    const folder = project({ "four.yaml": WITHOUT_MINE });
    const whole = digestIn(await calledIn(folder, "run", "./s.yaml", "--json"));
    expect(digestIn(await calledIn(folder, "run", "./s.yaml", "--json", "--only", "mine"))).toBe(whole);
    const set = [`mine=${join(folder, "gossip.ts")}`, "mine.delta=2 Hz", "mine.fanout=1"];
    const { result } = run(loadScenario(join(folder, "four.yaml"), { set: set.map((one) => `protocols.${one}`) }));
    expect(result.protocols.mine!.digest).toBe(whole);
  });
});

describe("a sweep with a user protocol", () => {
  it("reruns only that protocol after a file that it imports has changed, and its page runs no user code", async () => {
    const cwd = project(multiFileModule({ a: 1 }));
    const mark = `import { writeFileSync } from "node:fs"; writeFileSync("ran", "");\n`;
    const words = ["sweep", "./s.yaml", "--seeds", "2", "--workers", "1", "--out", "./out"];
    expect((await calledIn(cwd, ...words)).stdout).toContain("mine");
    writeFileSync(join(cwd, "n.ts"), `${mark}export const b = 3;`);
    // Only a new process loads the changed module.
    expect(resonance(words, { cwd }).stderr).toContain(" 2 of 4 results");
    rmSync(join(cwd, "ran"));
    expect(resonance(["report", "out"], { cwd }).code).toBe(0);
    expect(existsSync(join(cwd, "ran"))).toBe(false);
    const page = readFileSync(join(cwd, "out/report.html"), "utf8");
    expect(page).toContain(USER_CODE_NOTICE);
    // A name from the module's source shows whether the page embeds it.
    expect(GOSSIP).toContain("newestMs");
    expect(page).not.toContain("newestMs");
  });

  it.each([
    ['createRequire(import.meta.url)("./n.json");', "n.json"],
    ['require("./n");', "n.json"],
    [`import "./bob's/n.ts";`, "bob's/n.ts"],
    ['import "linked";', "linked/n.js"],
  ])("has a cache key that covers the file loaded by %s", (text, file) => {
    const linked = JSON.stringify({ name: "linked", exports: { import: "./n.js" } });
    const hashWith = (content: string) => {
      const folder = project({
        "gossip.ts": text,
        [file]: content,
        "linked/package.json": linked,
        "node_modules/.x": "",
      });
      symlinkSync(join(folder, "linked"), join(folder, "node_modules/linked"), "junction");
      return scanModule(join(folder, "gossip.ts")).sha256;
    };
    expect(hashWith("1")).not.toBe(hashWith("3"));
  });

  it("has a cache key that covers the versions of imported packages, but not the project's location", () => {
    const hashWith = (version: string) => {
      const files = { "gossip.ts": 'import "left";', "node_modules/left/index.js": "" };
      const folder = project({ ...files, "node_modules/left/package.json": JSON.stringify({ name: "left", version }) });
      return scanModule(join(folder, "gossip.ts")).sha256;
    };
    expect(hashWith("1.0.0")).toBe(hashWith("1.0.0"));
    expect(hashWith("1.0.0")).not.toBe(hashWith("1.0.1"));
  });
});

describe("a program that uses the library", () => {
  const silent = defineProtocol({
    summary: "Says nothing.",
    parameters: { words: { type: "integer", doc: "Words to note.", default: 1 } },
    facts: { word: "a word was noted" },
    node: (host, { words }) => ({ start: () => Array.from({ length: words }, () => host.note("word")) }),
  });
  const four = () => join(project({ "s.yaml": WITHOUT_MINE }), "s.yaml");

  it("runs a protocol that it defines itself, with defaults or with settings", () => {
    const wordsOf = ({ result }: ReturnType<typeof run>) => result.protocols.silent!.metrics.facts.word;
    // Each of the five nodes counts `words` words.
    expect(wordsOf(run(loadScenario(four()), { protocols: { silent } }))).toBe(5);
    expect(wordsOf(run(loadScenario(four(), { protocols: { silent }, set: ["protocols.silent.words=3"] })))).toBe(15);
  });

  it("overrides the scenario's module with a protocol object of the same name", () => {
    const set = ["protocols.mine.delta=null", "protocols.mine.fanout=null"];
    const { result } = run(loadScenario(join(project(), "s.yaml"), { protocols: { mine: silent }, set }));
    expect(result.protocols.mine!.metrics.facts.word).toBe(5);
  });

  it("cannot sweep a protocol defined inline, and gets the remedy", async () => {
    await expect(sweep(four(), { protocols: { silent } })).rejects.toThrow("default export");
  });

  it("sweeps a protocol that it imports", async () => {
    const source = new URL("../../../../src/protocol.ts", import.meta.url);
    const folder = project({ "s.yaml": WITHOUT_MINE, "g.mts": GOSSIP.replace("resonance-sim/protocol", source.href) });
    const { default: mine } = await import(join(folder, "g.mts"));
    const options = { protocols: { mine }, set: ["protocols.mine.delta=1 Hz,9 Hz"], workers: 1 };
    const { study } = await sweep(join(folder, "s.yaml"), options);
    const sent = study.arms
      .filter(({ protocol }) => protocol === "mine")
      .map(({ worlds }) => worlds[0]!.transmissions!);
    expect(sent[0]).toBeGreaterThan(sent[1]!);
  });

  it("refuses a module that has changed since it was loaded", () => {
    const folder = project();
    loadScenario(join(folder, "s.yaml"));
    writeFileSync(join(folder, "gossip.ts"), `${GOSSIP}// changed\n`);
    expect(() => loadScenario(join(folder, "s.yaml"))).toThrow(/changed.*again/s);
  });
});

it("lists the settings of a module", async () => {
  const { stdout } = await calledIn(project(), "list", "./gossip.ts");
  expect(stdout).toContain("fanout = 3: a whole number of at least 1");
});
