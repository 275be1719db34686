// Fixed cases of the confirmation and `tuned.yaml`, which the generator of tune-laws.test.ts does not draw.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { parse, stringify } from "yaml";
import { meanOf } from "../../../models/base/sums.ts";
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
  channel: { environment: "ideal" },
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
  const { study, conclusion } = JSON.parse(stdout);
  const runs = study.arms.map(({ worlds }) => worlds);
  const means = (metric: string): number[] => runs.map((seeds) => meanOf(seeds.map((one) => one[metric])));
  return { runs, means, conclusion, study, folder, tunedFile: join(folder, "tuned.yaml") };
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
    ["failures that add up", { faults: [{ who: "all", pick: 1, every: "1 h" }] }],
    ["a swept duration", { sweep: { duration: ["40 min", "50 min"] } }],
  ])("with %s", (_, changes) => expectLaws(changes));
});

describe("tuned.yaml", () => {
  it("keeps the written times of a timed fault, and lengthens the runs without one", async () => {
    const timesWith = async (faults) => parse(readFileSync((await sweep({ ...SITE, faults, tune })).tunedFile, "utf8"));
    expect(await timesWith([outage(0)])).toMatchObject({ duration: "40 min", warmup: "10 min", faults: [outage(0)] });
    expect(await timesWith([])).toMatchObject({ duration: "110 min", warmup: "20 min" });
  });

  it("gives a timed condition the written times, and the written site the same ones as without it", async () => {
    const dated = { ...outage(0), at: "2026-03-01 00:12" };
    const also = { timed: { faults: [outage(12)] }, dated: { faults: [dated] }, lossy: { "channel.loss": "5 %" } };
    const { tunedFile } = await sweep({
      ...SITE,
      epoch: "2026-03-01T00:00:00Z",
      verdict: { ...SITE.verdict, also },
      tune,
    });
    const { duration, verdict } = parse(readFileSync(tunedFile, "utf8"));
    expect([duration, ...Object.values(verdict.also).map((one) => one.duration)]).toEqual([
      "110 min",
      "40 min",
      "40 min",
      undefined,
    ]);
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

describe("RPL against a flood, with a timed fault", () => {
  const rivals = (warmupMin: number) => ({
    ...SITE,
    ...{
      duration: `${3 * warmupMin} min`,
      warmup: `${warmupMin} min`,
      faults: [{ ...outage(warmupMin + 2), for: "10 s" }],
    },
    radio: { ...SITE.radio, listening: { kind: "lpl", interval: "1 s" }, leaves: "lpl" },
    routing: "rpl",
    rpl: { minInterval: "4096 ms", doublings: 8, redundancy: 1, probeInterval: "off", routeLifetime: "off" },
    traffic: { ...SITE.traffic, every: "3 min" },
    protocols: { routed: { kind: "send-all" }, flood: { kind: "send-all", route: "flood", ttl: 1, phase: "off" } },
    verdict: { by: "lifetime", require: ["pdr >= 50 %"] },
    repeat: { seeds: 6 },
    // A loser whose search is cut short would leave the outcome undecided too.
    tune: { ...tune, budget: 200 },
  });

  it("has no winner until the warm-up that the warning names lets RPL's timers settle", async () => {
    const short = await sweep(rivals(3));
    expect(short.conclusion.groups[0].outcome).toBe("undecided");
    const { protocol, values } = short.study.diagnostics.find(({ code }) => code === "not-settled");
    expect(protocol).toBe("routed");
    const long = await sweep(rivals(Math.ceil(values.suggestedWarmupS / 60)));
    expect(long.conclusion.groups[0]).toMatchObject({ outcome: "winner", winner: "routed" });
  });
});
