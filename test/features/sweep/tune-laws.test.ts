// `tune` chooses settings, and changes nothing else. Each law returns its violations.
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { crc32 } from "node:zlib";
import * as fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { sweep } from "../../../src/features/sweep/run-sweep.ts";
import { planStudy, type StudyRequest } from "../../../src/features/sweep/study-plan.ts";
import { tuneStudy } from "../../../src/features/sweep/tune/index.ts";
import { validateScenario } from "../../../src/features/validate/index.ts";
import { ThreadPool } from "../../../src/platform/node/thread-pool.ts";
import { meanEstimate } from "../../../src/study/estimate.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { fileOf, PLAIN, removeFiles } from "../../run/composition/scenarios.ts";
import { arbitraryStudyRow, FEATURES, type Levels, type StudyRow, studyOf } from "../../run/composition/studies.ts";
import { sweepHere } from "../../support/threads-here.ts";

/** The number of cases in each test. One takes about a second. */
const CASES = 1;

sweepHere();
const temporary = temporaryFolder();
const options = { threads: new ThreadPool(), workers: 1 };
afterAll(async () => {
  await options.threads.end();
  temporary.remove();
  removeFiles();
});

const newFolder = () => mkdtempSync(join(temporary.folder, "out-"));
const requestOf = (file: string): StudyRequest => ({
  file,
  set: [],
  seed: undefined,
  seeds: undefined,
});

/** Searches a scenario. Returns the chosen protocols, the sweep that confirms them, and the path of `tuned.yaml`. */
async function tune(scenario, budget: number) {
  const folder = newFolder();
  const plan = planStudy(requestOf(fileOf({ ...scenario, tune: { seeds: 2, budget } })));
  const { request } = (await tuneStudy(plan, folder, "code", options))!;
  return { protocols: parse(request.text!).protocols, request, file: join(folder, "tuned.yaml") };
}

/** Returns the metrics of each seed, and the measured time. */
async function measure(request: StudyRequest) {
  const { study, counts } = await sweep(request, newFolder(), "code", options);
  expect(counts.failed).toBe(0);
  return { runs: study.arms[0].worlds, measuredS: study.durationS - study.warmupS };
}

/** Leaves the filter to the search. */
function withOpenFilter(scenario) {
  const [[name, { delta, threshold, ...entry }]] = Object.entries<Record<string, unknown>>(scenario.protocols);
  return { ...scenario, protocols: { [name]: entry } };
}

/** A difference of this share counts as none: it is about two messages of a run. */
const MARGIN = 0.02;

async function keepsFigures(row: StudyRow, tuner = tune): Promise<string[]> {
  // The starting values of a search supply the settings to write.
  const { protocols } = await tune(studyOf(row), 1);
  const scenario = { ...studyOf(row), protocols, repeat: { seeds: 6 } };
  const plain = await measure(requestOf(fileOf(scenario)));
  const confirmation = await tuner(scenario, 1);
  expect(confirmation.protocols).toEqual(protocols);
  const tuned = await measure(confirmation.request);
  // Without a fault the confirmation may measure for longer, and its totals grow in proportion.
  const growth = row.fault === "none" ? tuned.measuredS / plain.measuredS : 1;
  return Object.entries({ deliveryRatio: 1, transmissions: growth, deliveries: growth }).flatMap(([metric, scale]) => {
    const before = plain.runs.map((run) => Number(run![metric]));
    const changes = tuned.runs.map((run, seed) => Number(run![metric]) / scale - before[seed]);
    const { mean, interval } = meanEstimate(changes, "student")!;
    // Twice the radius of the 95 % interval covers 99.6 % on six seeds.
    const noise = 2 * (interval!.high - mean);
    return Math.abs(mean) <= MARGIN * Math.max(...before) + noise ? [] : metric;
  });
}

/** The law that some changes to a study leave its choice as it is. */
const keepsChoice =
  (changes: Parameters<typeof studyOf>[1], budget = 20) =>
  async (row: StudyRow, tuner = tune): Promise<string[]> => {
    const choose = async (scenario) => Object.values((await tuner(withOpenFilter(scenario), budget)).protocols);
    const choices = [await choose(studyOf(row)), await choose(studyOf(row, changes))];
    return isDeepStrictEqual(choices[0], choices[1]) ? [] : [JSON.stringify(choices)];
  };

const ignoresNamesAndFarLimit = keepsChoice({ group: "recalled-goods", protocol: "low-latency", farLimit: 1e6 });
/** Messages carry their node's name, so the new one is as long as the old. */
const OTHER_NODES = { prefix: "miss" };

/** The scenario, `tuned.yaml` and the working directory are in three different folders. */
async function repeatsFigures(row: StudyRow, tuner = tune): Promise<string[]> {
  const { routing, ...scenario } = withOpenFilter(studyOf(row));
  const { request, file } = await tuner(
    { ...scenario, ...(routing !== "rpl" && { routing }), repeat: { seeds: 1 } },
    8,
  );
  if (!validateScenario(file, []).isValid) return ["invalid"];
  return isDeepStrictEqual(await measure(requestOf(file)), await measure(request)) ? [] : ["figures"];
}

/** Each test derives a seed from its name. With the common one, all would draw the same protocol and radio. */
async function expectLaw(law: (row: StudyRow) => Promise<string[]>, levels: Levels) {
  const seed = (fc.readConfigureGlobal().seed ?? Date.now()) ^ crc32(expect.getState().currentTestName!);
  const property = fc.property(arbitraryStudyRow(levels), async (row) => {
    expect(await law(row)).toEqual([]);
  });
  await fc.assert(property, { seed, numRuns: CASES, plugins: [fc.unbiased()] });
}

describe.each(Object.entries(FEATURES))("with %s", (_, levels) => {
  it.each([
    ["tune gives the plain sweep's PDR and totals if every setting is written", keepsFigures],
    ["renaming a group or protocol, or loosening a far limit, changes no choice", ignoresNamesAndFarLimit],
    ["tuned.yaml is valid in another folder, and repeats the figures", repeatsFigures],
  ])("%s", (_, law) => expectLaw(law, levels));
});

// Random draws are keyed by the nodes' names, so other names act like another seed, and can change a close choice.
describe("renaming the nodes", () => {
  it("changes no starting value", () => expectLaw(keepsChoice(OTHER_NODES, 1), {}));

  it("changes no choice for a module on lossless links with periodic traffic", () => {
    const levels = { radio: ["links"], workload: ["periodic"], routing: ["known"], fault: ["none"], links: ["none"] };

    return expectLaw(keepsChoice(OTHER_NODES), { ...levels, protocol: ["module"] });
  });
});

describe("the laws catch a tuner", () => {
  const row = { ...PLAIN, protocol: "module", radio: "links", workload: "periodic", links: "none", group: "named" };

  it("whose warm-up grows over a fault", async () => {
    const broken = (scenario, budget) => tune({ ...scenario, warmup: "10 min", duration: "21 min" }, budget);
    expect(await keepsFigures({ ...row, fault: "gateway-down" }, broken)).toEqual(["deliveryRatio", "deliveries"]);
  });

  it.each([
    ["recall", ignoresNamesAndFarLimit],
    ["low-latency", ignoresNamesAndFarLimit],
    ["1000000", ignoresNamesAndFarLimit],
    ["miss-1", keepsChoice(OTHER_NODES)],
  ])("that stops early if the scenario contains %s", async (text, law) => {
    const broken = (scenario, budget) => tune(scenario, JSON.stringify(scenario).includes(text) ? 1 : budget);
    expect(await law(row, broken)).toHaveLength(1);
  });

  it.each([
    ["keeps a path as written", /[^\s"]*readings\.csv/, "./readings.csv", "invalid"],
    ["has another value than the chosen one", /copies: \d/, "copies: 3", "figures"],
  ])("whose tuned.yaml %s", async (_, pattern, replacement, violation) => {
    const broken = async (scenario, budget) => {
      const tuned = await tune(scenario, budget);
      writeFileSync(tuned.file, readFileSync(tuned.file, "utf8").replace(pattern, replacement));
      return tuned;
    };
    expect(await repeatsFigures({ ...row, workload: "csv" }, broken)).toEqual([violation]);
  });
});
