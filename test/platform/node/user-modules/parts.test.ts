/**
 * A family is a kind of user-defined model (board, battery, radio …). Each has an example, scenarios/own/my-FAMILY.ts, which the tests
 * edit: table rows hold the family, a passage, its replacement, and the expected effect or error.
 * `calledIn` runs the command line in a folder, and a digest is a hash of a run's events.
 */
import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { CUSTOM_FAMILIES } from "../../../../sim/protocol/custom/custom-kind.ts";
import { USER_CODE_NOTICE } from "../../../../src/addons/browser/embed/page-simulator.ts";
import { loadScenario, run } from "../../../../src/index.ts";
import { read, root } from "../../../../src/tools/project.ts";
import { calledIn } from "../../../cli/call.ts";
import { resonance } from "../../../cli/launch.ts";
import { projects } from "./project.ts";

const project = projects();
const FAMILIES = CUSTOM_FAMILIES.filter((family) => family !== "protocol");

function replaced(text: string, passage: string, instead: string): string {
  if (!text.includes(passage)) throw new Error(`the example has no ${passage}`);
  return text.replace(passage, instead);
}

/** A folder with an example, in which one passage may be replaced, and a short scenario with its first protocol. */
function example(family: string, { passage = "", instead = "", files = {} } = {}): string {
  const scenario = read(`scenarios/own/my-${family}.yaml`)
    .replace("1 h", "3 min")
    .replace(/ {2}mqtt.*\n/g, "");
  const module = replaced(read(`scenarios/own/my-${family}.ts`), passage, instead);
  return project({ "s.yaml": scenario, [`my-${family}.ts`]: module, ...files });
}

const resultIn = (folder: string, ...set: string[]) =>
  Object.values(run(loadScenario(join(folder, "s.yaml"), { set }), { isChecked: true }).result.protocols)[0]!;

describe("the example", () => {
  it.each([
    ["board", "sleepA: 8e-6", "sleepA: 16e-6", "energyJ", "rises"],
    ["battery", "capacityMah: 120", "capacityMah: 60", "life", "falls"],
    ["accelerator", "sleepW: 1e-6", "sleepW: 2e-6", "energyJ", "rises"],
    ["sensor", "0.1 * normal()", "2 * normal()", "transmissions", "rises"],
    ["encoder", "sign : -sign", "sign : sign", "transmissions", "falls"],
    ["topology", "node < children ?", "true ?", "framesOnAir", "falls"],
    ["placement", "z: 10", "z: 4000", "", "is out of reach"],
    ["radio", "wakeUs: 1500", "wakeUs: 4500", "energyJ", "rises"],
  ])("%s runs, and with %s → %s its %s %s", (family, passage, instead, metric, way) => {
    // Episodes begin within the run.
    const set = family === "encoder" ? ["sensor.episode.every=3 min"] : [];
    const figureOf = ({ metrics }: ReturnType<typeof resultIn>) =>
      metric === "life" ? metrics.lifeDays!.median : metrics[metric];
    const before = resultIn(example(family), ...set);
    expect(before.violations).toEqual([]);
    expect(before.metrics.deliveryRatio).toBe(1);
    const after = () => figureOf(resultIn(example(family, { passage, instead }), ...set, "outOfRange=refuse"));
    if (metric === "") expect(after).toThrow("out of reach");
    else expect(Math.sign(after() - figureOf(before))).toBe(way === "rises" ? 1 : -1);
  });

  it.each(FAMILIES)("%s is listed", async (family) => {
    const summary = /summary: "(.{20})/.exec(read(`scenarios/own/my-${family}.ts`))![1]!;
    expect((await calledIn(example(family), "list", `./my-${family}.ts`)).stdout).toContain(summary);
  });

  // Two scenarios cover all parts, because rendering a folder's page takes longer than its run.
  it.each([
    [
      "radio: ./radio.ts, channel: { environment: ideal }",
      "placement: ./placement.ts, board: ./board.ts, accelerator: ./accelerator.ts",
    ],
    ["topology: ./topology.ts", "gateways: 1"],
  ])("replays and resumes from a folder that was moved, with %s", async (medium, nodes) => {
    const modules = FAMILIES.map((family) => [`${family}.ts`, read(`scenarios/own/my-${family}.ts`)]);
    const scenario = `{ title: All parts, seed: any, duration: 2 min, ${medium}, nodes: { count: 4, ${nodes} }, battery: ./battery.ts,
      sensor: { from: ./sensor.ts, setPoint: 50 }, encoder: ./encoder.ts, protocols: { resonance: { threshold: 0.35 } } }`;
    const [folder, elsewhere] = [project({ ...Object.fromEntries(modules), "s.yaml": scenario }), project()];
    const first = await calledIn(
      folder,
      "run",
      "./s.yaml",
      "--out",
      "./out",
      "--json",
      "--trace",
      "--save-at",
      "1 min",
    );
    expect(first.code, first.stderr).toBe(0);
    const [{ digest }] = Object.values<{ digest: string }>(JSON.parse(first.stdout).protocols);
    cpSync(join(folder, "out"), join(elsewhere, "out"), { recursive: true });
    rmSync(folder, { recursive: true });
    expect((await calledIn(elsewhere, "replay", "./out", "--trust-code")).stdout).toContain(digest);
    expect((await calledIn(elsewhere, "resume", "./out", "--trust-code", "--json")).stdout).toContain(digest);
  });

  it("makes a project whose types and test work", async () => {
    const outer = project();
    expect((await calledIn(outer, "new", "radio", "./nrf24")).code).toBe(0);
    const cwd = join(outer, "nrf24");
    mkdirSync(join(cwd, "node_modules"));
    symlinkSync(root, join(cwd, "node_modules/resonance-sim"), "junction");
    symlinkSync(join(root, "node_modules/@types"), join(cwd, "node_modules/@types"), "junction");
    for (const family of FAMILIES) cpSync(join(root, `scenarios/own/my-${family}.ts`), join(cwd, `${family}.ts`));
    const node = (...words: string[]) => spawnSync(process.execPath, words, { cwd, encoding: "utf8" }).stdout;
    expect(node(join(root, "node_modules/typescript/bin/tsc"))).toBe("");
    expect(node("--test-reporter=tap", "nrf24.test.ts")).toMatch(/# pass 1\n# fail 0/);
  });
});

it("the JavaScript entry point exports every name of the TypeScript one", async () => {
  const names = Object.keys(await import("../../../../src/models.ts"));
  expect(names.filter((name) => !new RegExp(`[{,] ${name}[, ]`).test(read("src/models.mjs")))).toEqual([]);
});

it.each(["board", "battery", "accelerator"])("a group can have its own %s", (family) => {
  const folder = example("encoder", { files: { "part.ts": read(`scenarios/own/my-${family}.ts`) } });
  const figuresOf = (who: string) => {
    const groups = who && `nodes.groups=[{ who: ${who}, ${family}: ${join(folder, "part.ts")} }]`;
    const { energyJ, lifeDays } = resultIn(folder, groups || "seed=first").metrics;
    return `${energyJ} ${lifeDays!.median} ${lifeDays!.firstDead}`;
  };
  // No group, one node and all leaves give three different results.
  expect(new Set(["", "[node-1]", "leaves"].map(figuresOf)).size).toBe(3);
});

it("a sweep varies user models and their settings, and its page runs no user code", () => {
  const cwd = example("radio", { files: { "b.ts": read("scenarios/own/my-board.ts") } });
  const set = ["nodes.board=./b.ts,nrf52840", "radio.rate=250 kbit/s,1 Mbit/s"].flatMap((one) => ["--set", one]);
  const words = ["sweep", "s.yaml", ...set, "--seeds", "1", "--workers", "1", "--out", "out", "--json"];
  const { stdout, stderr } = resonance(words, { cwd });
  expect(stderr).not.toContain("expected");
  const { arms } = JSON.parse(stdout).study;
  // 2 boards × 2 rates, each with a different energy.
  expect(new Set(arms.map(({ worlds }) => worlds[0].energyJ)).size).toBe(4);
  expect(readFileSync(join(cwd, "out/report.html"), "utf8")).toContain(USER_CODE_NOTICE);
});

it.each([
  ["sensor", "0.1 * normal()", "5 * Math.random()"],
  ["radio", "(8 + 9 +", "(8 + 99 * Math.random() +"],
])("Math.random in a %s is caught", (family, passage, instead) => {
  expect(() => resultIn(example(family, { passage, instead }))).toThrow(/two digests .* calls Math\.random/);
});

it.each([
  ["board", 'like: "nrf52840"', 'like: "uno"', 'like is "uno"; give one of nrf52840, telosb'],
  ["board", "sleepA: 8e-6", "sleepA: Number.NaN", "sleepA is NaN; give a number of at least 0"],
  ["board", "sleepA: 8e-6", "sleepA: 8", "radios.ieee802154.receiveA is 0.012; give more than sleepA"],
  ["board", "receiveA", "rxA", "radios.ieee802154.rxA is unknown; the members are receiveA"],
  ["battery", "capacityMah: 120,", "", "capacityMah is missing; give a number above 0"],
  ["battery", "[2.7, 0.85]", "[1.7, 0.85]", "give the lowest first"],
  ["battery", "[3, 0]", "[3, 0.9]", "give fractions that fall"],
  ["accelerator", "40e-12 * clock", "-clock", "activeW is -50000000; give a number of at least 0"],
  ["sensor", "+ warmth +", "+ undefined +", "a sample of node-6 is NaN; give a number"],
  ["sensor", "return (timeUs)", "(timeUs)", "what node() returns is missing; give a function"],
  ["sensor", "setPoint: {", "every: {", "every sensor has every"],
  ["encoder", "? sign :", "? 0.5 :", "is 0.5; give a whole number from -1 to 1"],
  ["encoder", "[10, 90]", "[90, 10]", "range is [90, 10]; give [lowest, highest]"],
  ["topology", "? count - 1", "? count", "links()[0][1] is 13; give a whole number from 0 to 12"],
  ["placement", "{ length: count }", "{ length: 3 }", "give 12 positions"],
  ["placement", "radius * cos", "undefined * cos", "place().nodes[0].x is NaN"],
  ["radio", "sleepA: 900e-9,", "", "sleepA is missing"],
  ["radio", "sleepA: 900e-9", "sleepA: 0.9", "give more than sleepA, 0.9"],
  ["radio", "11.3e-3", "11.3", "transmitA[3][1] is 11.3; give a number from 0 to 2 A: 13.5 mA is 13.5e-3"],
  ["radio", "RATES[rate].bitUs", "RATES[rate].us", "airtimeUs(7) is NaN"],
  ["radio", "RATES[rate].sensitivityDbm", "undefined", "sensitivityDbm is missing; give either that or bitErrors"],
  ["radio", "5 + 2 + 32", "19", "longestFrameBytes is 19; give at least 32"],
  ["radio", "acknowledgements:", "acks:", "acks is unknown"],
])("the %s with %s → %s is refused at its line", (family, passage, instead, words) => {
  const refused = () => resultIn(example(family, { passage, instead }));
  expect(refused).toThrow(words);
  expect(refused).toThrow(new RegExp(`my-${family}\\.ts:\\d`));
});
