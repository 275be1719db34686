/**
 * `resonance calibrate` fits a channel to measurements, here a synthetic link table of six nodes, whose positions are in `places`.
 * Exit code 2 means bad input.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { calibrate, loadScenario, QuestionError, run } from "../../src/index.ts";
import { asFiles, linkTest } from "../features/calibrate/synthetic.ts";
import { called } from "./call.ts";
import { type Temporary, temporaryFolder } from "./temporary.ts";

let temporary: Temporary;
let table: string;
let places: string;
beforeAll(() => {
  temporary = temporaryFolder();
  const files = asFiles(linkTest({ nodes: 6, sideM: 35 }));
  table = temporary.write("measured.csv", files.table);
  places = temporary.write("places.csv", files.places);
});
afterAll(() => temporary.remove());

it.each([
  ["placed", "nodes: { placement: { kind: file, path: places.csv, gatewayNodes: [a0] } }"],
  ["unplaced", ""],
])("writes a channel fragment that runs in a scenario with %s nodes", async (name, nodes) => {
  const out = join(temporary.folder, name, "channel.yaml");
  const hasPositions = nodes !== "";
  const positionFlags = hasPositions ? ["--places", places] : [];
  const { code, stdout } = await called("calibrate", table, ...positionFlags, "--out", out, "--json");
  expect(code).toBe(0);
  expect(readdirSync(join(temporary.folder, name))).toEqual([
    ".resonance.json",
    "channel-links.csv",
    "channel.svg",
    "channel.yaml",
  ]);
  const { channel, fragment, checks } = JSON.parse(stdout);
  // 6 × 5 directed links. A path loss model is fitted only if there are positions.
  expect(channel.links).toHaveLength(30);
  expect("pathLoss" in channel).toEqual(hasPositions);
  expect(readFileSync(out, "utf8")).toBe(fragment);
  const text = `title: Site\nduration: 1 min\n${nodes}\nradio: { kind: ieee802154, listening: lpl }\ninclude: ${name}/channel.yaml\nsensor: { kind: vibration, every: 10 s }\nprotocols: { mqtt: }\n`;
  const { result } = run(loadScenario(temporary.write(`${name}.yaml`, text)));
  expect(result.protocols.mqtt.metrics.deliveryRatio).toBeGreaterThan(0.5);
  expect(result.validation!.text).toContain(checks[0].after.errorPoints.toFixed(1));
});

it("does not overwrite an existing file", async () => {
  const kept = temporary.write("site-links.csv", "mine");
  const out = join(temporary.folder, "site.yaml");
  expect((await called("calibrate", table, "--out", out)).code).toBe(2);
  expect(readFileSync(kept, "utf8")).toBe("mine");
  expect(existsSync(out)).toBe(false);
});

it.each([
  ["--out", "channel.csv"],
  ["--set", "duration=1 h"],
  ["--set", "radio.kind=wifi"],
  ["--set", "radio.txPower=loud"],
  ["--set", "radio.listening=lpl"],
  ["--set", "nodes.board=esp32"],
])("refuses %s %s", async (flag, value) => {
  expect(await called("calibrate", table, flag, value)).toMatchObject({ code: 2, stdout: "" });
});

it("throws a public error from the library", () => {
  expect(() => calibrate(join(temporary.folder, "missing.csv"))).toThrow(QuestionError);
  expect(() => calibrate(temporary.write("dead.csv", "from,to,pdr\na,b,0\nb,a,0\n"))).toThrow(QuestionError);
});
