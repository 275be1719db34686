/** Compiles users' programs against the library's declarations, as they are packed. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { parse } from "yaml";
import { makeTypes } from "../../src/bundle/types.ts";
import { projectFiles, read, root } from "../../src/tools/project.ts";
import { temporaryFolder } from "../cli/temporary.ts";

const HEAD = `import { hunt, loadScenario, type ScenarioObject, type ScenarioSource, sweep, train } from "./types/src/index.js";
declare const word: string, flag: boolean, count: number, untyped: any, unread: unknown, record: Record<string, unknown>;`;

const shipped = projectFiles()
  .filter((path) => /^scenarios\/.*\.yaml$/.test(path))
  .map((path) => parse(read(path), { merge: true }))
  .filter((document) => "protocols" in document)
  .map((scenario) => JSON.stringify(scenario));

const SHORT_FORMS_AND_MODULES = [
  `{ seed: 7, topology: "ring", audience: 3, protocols: ["mqtt", "meshtastic"], expect: "PDR > 90 %", tune: "auto" }`,
  `{ radio: { listening: "lpl" }, protocols: { mqtt: null, resonance: { phase: false }, other: "coap" } }`,
  `{ radio: "./radio.ts", sensor: { from: word, gain: 2 }, protocols: { resonance: { rules: { from: "./r.ts", a: 1 } } } }`,
  `{ protocols: { a: "./a.mjs", b: { from: "./b.ts", fanout: 3 }, fromOption: { fanout: 3 }, mqtt: { kind: "coap" } } }`,
];

/** These compiled while a scenario object had no type. */
const RELEASED = [
  `loadScenario("a.yaml"); loadScenario(word); loadScenario({ text: word }); loadScenario(flag ? word : { text: "" })`,
  "loadScenario(untyped); loadScenario(record); loadScenario({ ...record, [word]: 1 }); loadScenario({})",
  "loadScenario({ radio: word, nodes: record, sensor: unread, battery: untyped, channel: {} as object, faults: [record] })",
  `const site = { radio: { kind: "lora" }, sensor: { kind: "csv", file: "a" }, protocols: ["mqtt"] }; sweep({ ...site, seed: 1 })`,
  `const faults = [{ kind: "jammed", at: "1 s" }, { kind: "off", every: "1 h" }]; loadScenario({ faults })`,
  `loadScenario({ radio: flag ? "lora" : undefined, ...(flag && { nodes: { count } }), protocols: { mqtt: undefined } })`,
  "loadScenario({ protocols: { [word]: { any: 1 } } }); loadScenario({ protocols: { mqtt: { from: word, own: 1 } } })",
  "(source: ScenarioSource) => [sweep(source), train(source), hunt(loadScenario(source)), sweep(loadScenario(source))]",
  "<T extends ScenarioSource>(source: T) => loadScenario(source)",
  "<T extends { duration: string }>(source: T) => loadScenario(source)",
  `<T extends object>(changes: T) => loadScenario({ duration: "1 h", ...changes })`,
  "<T extends string>(radio: T) => loadScenario({ radio })",
  "<T,>(threshold: T) => loadScenario({ protocols: { resonance: { threshold } } })",
  "<T,>(sensor: T) => loadScenario({ sensor })",
  "loadScenario({ protocols: { mqtt: { own: 3 } } }, { protocols: { mqtt: untyped } })",
  "sweep(flag ? loadScenario(word) : { seed: 1 }); sweep(flag ? word : loadScenario(word)); hunt(flag ? record : { seed: 1 })",
  "const source: Parameters<typeof loadScenario>[0] = record; loadScenario(source)",
  "const load: (source: ScenarioSource) => unknown = loadScenario; Promise.resolve(word).then(loadScenario)",
];

/** Each object with its misspelt name. */
const TYPOS = Object.entries({
  nodez: `{ duration: word, nodez: { count: 6 } }`,
  ieee80215: `{ radio: "ieee80215" }`,
  treshold: "{ protocols: { resonance: { ttl: 3, treshold: 0.1 } } }",
  anchrs: `{ protocols: { mine: { kind: "resonance", alignment: { noise: 0, anchrs: 9 } } } }`,
  evry: `{ sensor: { kind: "vibration", evry: "1 s" } }`,
  vibratoin: `{ sensor: { kind: "vibratoin" } }`,
  woh: `{ faults: [{ kind: "jammed", woh: "node-1" }] }`,
  mqqt: `{ protocols: ["mqqt"] }`,
});

const uses = (object: string) => [
  `loadScenario(${object})`,
  `sweep(${object}, { workers: 1 })`,
  `const one: ScenarioObject = ${object}; sweep(one)`,
];
const VALID = [...shipped, ...SHORT_FORMS_AND_MODULES].flatMap(uses);
const THREE_TYPOS = ["loadScenario", "sweep", "hunt", "train"].map(
  (call) => `${call}({ nodez: { count: 6 }, radio: "ieee80215", protocols: { resonance: { treshold: 0.1 } } })`,
);
const STATEMENTS = [...VALID, ...RELEASED, ...THREE_TYPOS, ...TYPOS.flatMap(([, object]) => uses(object))];

let errors: readonly string[];
const errorsOf = (statement: string) =>
  errors.filter((error) => error.startsWith(`program.ts(${STATEMENTS.indexOf(statement) + 1},`));

beforeAll(async () => {
  const { folder, write, remove } = temporaryFolder();
  await makeTypes(join(folder, "types"));
  write("program.ts", [...STATEMENTS.map((statement) => `{ ${statement} }`), HEAD].join("\n"));
  const words = [join(root, "node_modules/typescript/bin/tsc"), "--strict", "--noEmit", "--skipLibCheck", "program.ts"];
  errors = spawnSync(process.execPath, words, { cwd: folder, encoding: "utf8" }).stdout.split(/\n(?! )/);
  return remove;
}, 300_000);

it("accepts every shipped scenario, short forms and users' modules", () => {
  expect(shipped.length).toBeGreaterThan(50);
  expect(VALID.flatMap(errorsOf)).toEqual([]);
});

it("accepts values that the compiler cannot know", () => {
  expect(RELEASED.flatMap(errorsOf)).toEqual([]);
});

it.each(TYPOS)("names %s in its error", (name, object) => {
  for (const statement of uses(object)) expect(errorsOf(statement)).toEqual([expect.stringContaining(name)]);
});

it("reports each typo of a call", () => {
  expect(THREE_TYPOS.map((statement) => errorsOf(statement).length)).toEqual([3, 3, 3, 3]);
});
