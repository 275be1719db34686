/** `validate`, `run` and the library refuse a setting alike, whichever model objects to it. */
import { afterAll, expect, it } from "vitest";
import { loadScenario, run, ScenarioError } from "../../src/index.ts";
import { called } from "./call.ts";
import { temporaryFolder } from "./temporary.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const encoder = { kind: "level-hdc", range: ["20 Hz", "80 Hz"] };
const VALID = {
  title: "t",
  duration: "1 min",
  nodes: { count: 4 },
  topology: { kind: "line" },
  sensor: { kind: "vibration" },
  encoder,
  protocols: { resonance: { threshold: 0.35 } },
};

temporary.write("log.csv", "time,v\n0,1\n1,2\n");
temporary.write("links.txt", "a b c d e\n");

const REFUSALS: [path: string, changes: object][] = [
  ["nodes.count", { nodes: { count: -1 } }],
  ["warmup", { warmup: "2 min" }],
  ["nodes.mains[0]", { nodes: { count: 4, mains: ["nobody"] } }],
  ["sensor.value", { sensor: { kind: "csv", file: "log.csv", timestamp: "time (s)", value: "w" } }],
  ["sensor.node", { sensor: { kind: "csv", file: "log.csv", timestamp: "time (s)", value: "v", node: "n" } }],
  ["topology.degree", { topology: { kind: "random-regular", degree: 8 } }],
  ["topology.path", { topology: { kind: "file", path: "links.txt" } }],
  ["encoder.dimensions", { encoder: { ...encoder, dimensions: 1001 } }],
  ["encoder.levels", { encoder: { ...encoder, dimensions: 1000, levels: 8 } }],
  ["protocols.coap.path", { protocols: { coap: { path: "a//b" } } }],
  ["protocols.mqtt.topic", { protocols: { mqtt: { topic: "a" } } }],
  ["radio.scanWindow", { radio: { kind: "ble", scanWindow: "2 s", scanInterval: "1 s" } }],
  ["radio.leaves", { radio: { kind: "ieee802154", listening: "tsch", leaves: "csl" } }],
];

async function refusalOf(changes: object) {
  const file = temporary.write("scenario.yaml", JSON.stringify({ ...VALID, ...changes }, null, 2));
  try {
    await run(loadScenario(file));
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
}

it("accepts the unchanged scenario", async () => {
  expect(await refusalOf({})).toBeUndefined();
});

it.each(REFUSALS)("refuses %s alike", async (path, changes) => {
  const { problems, message } = (await refusalOf(changes))!;
  const text = expect.stringMatching(/\w/);
  expect(problems, message).toMatchObject([{ path, cause: text, remedy: text, found: text, expected: text }]);
  const [{ file, line, column, cause, remedy, hint }] = problems;
  expect(message).toBe(`${file}:${line}:${column} ${path}: ${cause}.${hint === undefined ? "" : ` ${remedy}`}`);

  const validated = await called("validate", file, "--json");
  const ran = await called("run", file, "--json");
  expect(JSON.parse(validated.stdout).problems).toEqual(problems);
  expect(JSON.parse(ran.stdout).error.message).toBe(message);
  expect([validated.code, ran.code]).toEqual([2, 2]);
});
