/** A sweep's page carries the runs of its scenario, which "What if?" takes as its baseline. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, it } from "vitest";
import { decodeBase85 } from "../../../../../src/addons/browser/embed/base85.ts";
import { decodeRuns, encodeRuns } from "../../../../../src/addons/browser/embed/stored-runs.ts";
import { handleComparisonRequest } from "../../../../../src/addons/browser/page/engine/run-comparison.ts";
import { loadCurrentRuns, loadStoredStudy } from "../../../../../src/features/stored-sweep/index.ts";
import { called } from "../../../../cli/call.ts";
import { temporaryFolder } from "../../../../cli/temporary.ts";
import { sweepHere } from "../../../../support/threads-here.ts";

sweepHere();

const SEEDS = 3;
const SITE = `duration: 10 min
nodes: { count: 3, placement: { kind: line, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
battery: cr2032
sensor: { kind: vibration, every: 20 s }
protocols: { mqtt: {}, mqtt-sn: { delta: 2 Hz } }
sweep: { protocols.mqtt-sn.delta: [1 Hz, 4 Hz], nodes.count: [2, 4] }
repeat: { seeds: ${SEEDS} }
`;

const { folder, write, remove } = temporaryFolder();
afterAll(remove);

async function sweptPage(name: string, scenario: string, ...flags: string[]) {
  const out = join(folder, name);
  expect(await called("sweep", write(`${name}.yaml`, scenario), "--out", out, ...flags)).toMatchObject({ code: 0 });
  const page = readFileSync(join(out, "report.html"), "utf8");
  const part = (id: string) => new RegExp(`id="${id}">(.*?)</script>`, "s").exec(page)?.[1];
  const packed = part("packed-runs");
  const runs = () => packed && decodeRuns(gunzipSync(decodeBase85(packed)).toString());
  return { out, asked: JSON.parse(part("live-data")), runs };
}

async function judge(asked, baselineRuns?) {
  const answers = [];
  await handleComparisonRequest({ id: 1, kind: "judge", asked, worlds: SEEDS, baselineRuns }, (answer) =>
    answers.push(answer),
  );
  return answers.findLast(({ kind }) => kind === "judged");
}

let page: Awaited<ReturnType<typeof sweptPage>>;
beforeAll(async () => {
  page = await sweptPage("site", SITE);
});

it("gives the figures, warnings and digests of a new simulation, without simulating", async () => {
  const { baselineRuns: used, ...stored } = await judge(page.asked, page.runs());
  const { baselineRuns: _, ...simulated } = await judge(page.asked);
  expect(stored).toEqual(simulated);
  expect(page.runs().size).toBe(2 * SEEDS);
  expect(used).toEqual(page.runs());
});

it("simulates another seed", async () => {
  const { baselineRuns } = await judge({ ...page.asked, seed: "other" }, page.runs());
  expect(baselineRuns.size).toBe(2 * page.runs().size);
});

it("takes no runs of other code", async () => {
  const study = await loadStoredStudy(page.out);
  expect(await loadCurrentRuns(page.out, study, study.arms, study.seeds)).toBeDefined();
  expect(await loadCurrentRuns(page.out, { code: "earlier" }, study.arms, study.seeds)).toBeUndefined();
});

it("embeds the runs of a log only with the log", async () => {
  write("log.csv", `time,value\n${[10, 11, 12].map((minute) => `2024-03-04 00:${minute}:00,${minute}`).join("\n")}\n`);
  const scenario = `nodes: { count: 2 }
topology: { kind: line }
sensor: { kind: csv, file: log.csv, timestamp: time, value: value }
audience: { alarm: { above: 11.5 } }
protocols: { send-all: {} }
repeat: { seeds: ${SEEDS} }`;
  expect((await sweptPage("without", scenario)).runs()).toBeUndefined();
  const { asked, runs } = await sweptPage("with", scenario, "--with-log");
  expect((await judge(asked, runs())).baselineRuns).toEqual(runs());
});

it("keeps the time to an event that never came", () => {
  const runs = new Map([["arm seed", { metrics: { lockTimeS: Number.POSITIVE_INFINITY, gain: 1.5 } }]]);
  expect(decodeRuns(encodeRuns(runs))).toEqual(runs);
});
