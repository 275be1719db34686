// Fixed cases of the confirmation and `tuned.yaml`, which the generator of tune-laws.test.ts does not draw.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { meanOf } from "../../../src/run/statistics/averages.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const SITE = {
  title: "Two senders",
  duration: "40 min",
  warmup: "10 min",
  nodes: { count: 2, placement: { kind: "grid", spacing: "10 m" } },
  radio: {
    kind: "ieee802154",
    listening: "always-on",
    leaves: "always-on",
    txPower: "0 dBm",
    retries: 3,
    ccaThreshold: "8 dB",
  },
  routing: "known",
  battery: "cr2032",
  traffic: { kind: "periodic", every: "1 min", size: "20 B" },
  protocols: ["send-all"],
  verdict: { by: "lifetime", require: ["pdr >= 95 %"] },
  repeat: { seeds: 2 },
};
const tune = { seeds: 2, budget: 8 };
const outage = (atMin: number) => ({ who: "gateways", at: `${atMin} min`, for: "10 min" });

let sweeps = 0;
async function sweep(scenario: object | string, ...flags: string[]) {
  const folder = join(temporary.folder, "out", `${sweeps++}`);
  const file = typeof scenario === "string" ? scenario : temporary.write(`${sweeps}.yaml`, stringify(scenario));
  const { code, stdout, stderr } = await called("sweep", file, "--out", folder, "--json", "--workers", "1", ...flags);
  expect(code, stderr).toBe(0);
  const runs = JSON.parse(stdout).study.arms.map(({ worlds }) => worlds);
  const means = (metric: string): number[] => runs.map((seeds) => meanOf(seeds.map((one) => one[metric])));
  return { runs, means, tunedFile: join(folder, "tuned.yaml") };
}

/** The tolerances are one message of each node. */
async function expectLaws(changes: object): Promise<void> {
  const plain = await sweep({ ...SITE, ...changes });
  const tuned = await sweep({ ...SITE, ...changes, tune });
  for (const [metric, tolerance] of Object.entries({ transmissions: 2, deliveryRatio: 1 / 30 }))
    for (const [arm, mean] of plain.means(metric).entries())
      expect(Math.abs(tuned.means(metric)[arm] - mean), metric).toBeLessThanOrEqual(tolerance);
  expect((await sweep(tuned.tunedFile)).runs).toEqual(tuned.runs);
}

describe("tune gives the plain sweep's PDR and totals, and tuned.yaml repeats them", () => {
  it.each([
    ["a fault that spans the warm-up's end", { faults: [outage(5)] }],
    ["a fault that starts at the warm-up's end", { faults: [outage(10)] }],
    ["a limit on a total", { verdict: { by: "lifetime", require: ["messages <= 70"] } }],
    ["a dated fault", { epoch: "2026-03-01T00:00:00Z", faults: [{ ...outage(0), at: "2026-03-01 00:12" }] }],
    ["swept faults", { sweep: { faults: [[outage(12)], [outage(35)]] } }],
    ["a fault's swept start", { faults: [outage(12)], sweep: { "faults[0].at": ["12 min", "35 min"] } }],
    ["a fault's swept length", { faults: [outage(12)], sweep: { "faults[0].for": ["5 min", "20 min"] } }],
    ["a swept duration", { sweep: { duration: ["40 min", "50 min"] } }],
  ])("with %s", (_, changes) => expectLaws(changes));
});

describe("tuned.yaml", () => {
  it("leaves earlier faults in place, and then measures for longer", async () => {
    const faults = [outage(0)];
    const { tunedFile, means } = await sweep({ ...SITE, faults, tune });
    expect(parse(readFileSync(tunedFile, "utf8")).faults).toMatchObject(faults);
    expect(means("transmissions")[0]).toBeCloseTo(180, -1);
  });

  it("moves a fault by the warm-up of each combination of factors", async () => {
    const { traffic, ...site } = SITE;
    const sensor = { kind: "vibration", every: "1 min" };
    const factors = { "sensor.every": ["1 min", "2 min"] };
    const timing = { warmup: "8 h", duration: "9 h", faults: [outage(490)] };
    const { tunedFile, means } = await sweep({ ...site, ...timing, sensor, sweep: factors, tune });
    expect(new Set(parse(readFileSync(tunedFile, "utf8")).sweep.together["faults[0].at"]).size).toBe(2);
    expect(means("deliveryRatio")).toEqual([expect.closeTo(5 / 6, 1), expect.closeTo(5 / 6, 1)]);
  });

  it.each(["scenario", "protocol"])("finds the files in a %s's list of encoders", async (owner) => {
    temporary.write("model.json", readFileSync("scenarios/data/bearing-encoder.json", "utf8"));
    const trained = { kind: "trained", dimensions: 16, weights: "ternary", model: "model.json" };
    const list = { encoder: [{ ...trained }, { ...trained }] };
    const resonance = { threshold: 0.3, vector: "i8", ttl: 1, forward: "flood", ...(owner === "protocol" && list) };
    const tuned = await sweep({
      title: "Two encoders",
      duration: "2 min",
      nodes: { count: 2, gateways: 0 },
      topology: "complete",
      sensor: { kind: "bearing", every: "20 s" },
      ...(owner === "scenario" ? list : { encoder: trained }),
      audience: "all",
      reporting: { silence: "off" },
      verdict: { by: "bytes", require: ["pdr >= 50 %"] },
      protocols: { resonance },
      repeat: { seeds: 1 },
      tune,
    });
    expect((await called("validate", tuned.tunedFile)).code).toBe(0);
    expect((await sweep(tuned.tunedFile, "--only", "resonance")).runs).toEqual(tuned.runs);
  });
});
