/** Far readings, from the question to the result, for drafted and written scenarios. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { parse } from "yaml";
import { levelFilters } from "../../../../src/addons/advise/logs/level-filter.ts";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { logOf, wave } from "../../../support/reading-logs.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

async function json(...words) {
  const { code, stdout, stderr } = await called(...words, "--json");
  expect(code, stderr).toBe(0);
  return JSON.parse(stdout);
}

const clean = wave(400, 48);
const glitchy = clean.with(100, 3327.3).with(300, 3330.1);

async function draft(name, values, ...flags) {
  const file = join(temporary.folder, `${name}.yaml`);
  await json("init", temporary.write(`${name}.csv`, logOf(values)), ...flags, "--out", file);
  return file;
}

const run = (file, ...flags) =>
  json("run", file, "--set", "nodes.count=1", "--only", "mqtt-sn,resonance-tree", ...flags);
const codesOf = (result) => JSON.stringify(result).match(/(?<="code":")[^"]+/g) ?? [];
const deadbandOf = (file) => parse(readFileSync(file, "utf8")).compare.deadband;

it.each(["init", "advise"])("%s asks before it does anything", async (command) => {
  const log = temporary.write("asked.csv", logOf(glitchy));
  const { code, stderr } = await called(command, log, "--out", join(temporary.folder, command));
  expect([code, stderr]).toEqual([2, expect.stringMatching(/--far-readings events.*\n.*--far-readings faults/)]);
});

it("gives faults the results of a log with gaps in their places", async () => {
  const faults = await run(await draft("faults", glitchy, "--far-readings", "faults"));
  const gaps = await run(await draft("gaps", clean.with(100, "").with(300, "")));
  for (const name of ["mqtt-sn", "resonance-tree"])
    expect(faults.protocols[name].metrics).toEqual(gaps.protocols[name].metrics);
});

it("lets events widen neither the other rows' deadband nor the scale of the error", async () => {
  const file = await draft("events", glitchy, "--far-readings", "events");
  expect(deadbandOf(file)).toBe(deadbandOf(await draft("clean", clean)));
  const result = await run(file);
  const { rmse, nrmse } = result.protocols["mqtt-sn"].metrics;
  expect(rmse / nrmse).toBeCloseTo(Math.max(...clean) - Math.min(...clean));
  expect(codesOf(result)).toContain("coarser-filter");
  expect(codesOf(await run(file, "--set", "encoder={ kind: level-hdc, range: [41, 55] }"))).toContain(
    "outside-encoder-range",
  );
});

it("offers advise no threshold that Resonance's encoder would widen", async () => {
  const file = await draft("levels", glitchy, "--far-readings", "events");
  const { compare: _, ...world } = parse(readFileSync(file, "utf8"));
  const filterFor = levelFilters(world, undefined, { file, seed: undefined, set: [] });
  expect(filterFor(0.5)).toBeUndefined();
  expect(filterFor(20)).toBeDefined();
});

const SITE = `nodes: { count: 1 }
topology: complete
protocols: [mqtt]
`;
const SENSORS = {
  csv: "{ kind: csv, file: two.csv, value: b }",
  quantities:
    "{ kind: quantities, file: two.csv, quantities: [{ name: a, range: [0, 99] }, { name: b, range: [0, 99] }] }",
};

it.each(Object.keys(SENSORS))(
  "asks a written scenario with the sensor %s and follows its answer, but asks no stored one",
  async (kind) => {
    temporary.write(
      "two.csv",
      logOf(
        glitchy.map((value, i) => `${clean[i]},${value}`),
        "timestamp,a,b",
      ),
    );
    const file = temporary.write(`${kind}.yaml`, `sensor: ${SENSORS[kind]}\n${SITE}`);
    const samplesWith = async (set) => (await json("run", file, "--set", set)).protocols.mqtt.metrics.samples;
    const asked = await called("validate", file, "--json");
    expect(JSON.parse(asked.stdout).problems).toMatchObject([
      { path: "sensor.farReadings", cause: expect.stringContaining("line 102") },
    ]);
    const all = await samplesWith("sensor.farReadings=events");
    expect(await samplesWith("sensor.farReadings=faults")).toBe(all - 2);
    expect(await samplesWith("resolved=true")).toBe(all);
  },
);
