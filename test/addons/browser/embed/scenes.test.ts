/** Each "Watch" button of a sweep's page starts the run that the sweep has stored for its row. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { handleSimulationRequest } from "../../../../src/addons/browser/page/engine/run-requests.ts";
import { loadStoredStudy } from "../../../../src/features/stored-sweep/index.ts";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";

sweepHere();

const { folder, write, remove } = temporaryFolder();
afterAll(remove);

const logOf = (period: number) =>
  `time,value\n${Array.from({ length: 40 }, (_, i) => `2024-03-04 00:${10 + i}:00,${20 + (i % period)}`).join("\n")}\n`;
const LOGS = { "a.csv": logOf(7), "b.csv": logOf(8) };
const SITE = `duration: 20 min
nodes: { count: 3, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: lpl }
sensor: { kind: csv, file: a.csv, timestamp: time, value: value }
audience: { alarm: { above: 25 } }
reporting: { crossings: filtered }
protocols: { deadband: { delta: 10 } }
`;

it.each([
  // No variant undoes another: the second changes nothing, and the third replaces the positions.
  [
    "variants",
    "{ variants: { layout: { line: { nodes.placement: { kind: line, spacing: 300 m } }, grid: {}, ring: { topology: ring } } } }",
    3,
  ],
  ["input files", "{ sensor.file: [a.csv, b.csv] }", 2],
  // Each would derive its own warm-up.
  [
    "durations",
    "{ duration: [20 min, 30 min] }",
    2,
    SITE.replace(
      /kind: csv.*}/,
      "kind: episodes, every: 20 s, baseline: 20, noise: 0.1, episode: { every: 2 min, lasts: 1 min, magnitude: [6, 8] } }",
    ),
  ],
])("with swept %s", async (name, sweep, sites, site = SITE) => {
  for (const [file, text] of Object.entries(LOGS)) write(file, text);
  const out = join(folder, name);
  const ended = await called("sweep", write("site.yaml", `${site}sweep: ${sweep}`), "--with-log", "--out", out);
  expect(ended.code, ended.stderr).toBe(0);
  const page = readFileSync(join(out, "report.html"), "utf8");
  const [own, scenes] = ["live-data", "live-scenes"].map((id) =>
    JSON.parse(new RegExp(`id="${id}">(.*?)</script>`, "s").exec(page)[1]),
  );
  const { arms } = await loadStoredStudy(out);
  const runs = new Set();
  for (const { arm, seed, scenario = own.scenario, inputs = own } of scenes) {
    const files = { ...inputs.files, ...Object.fromEntries(inputs.missing.map((file) => [file, LOGS[file]])) };
    const answers = [...handleSimulationRequest({ id: 1, kind: "run", asked: { scenario, seed, files } })];
    expect(answers.at(-1)).toEqual({ id: 1, kind: "done" });
    const cell = `${arms.find(({ id }) => id === arm).cell}`;
    const stored = JSON.parse((await called("run", out, "--cell", cell, "--seed", seed, "--json")).stdout);
    const { digest, metrics } = stored.protocols.deadband;
    const { updates, framesOnAir, samples } = metrics;
    const expected = { digest, metrics: { updates, framesOnAir, samples } };
    expect(answers.at(-2).result.protocols.deadband).toMatchObject(expected);
    // A longer run in which nothing more is sent has the same digest.
    runs.add(`${digest} ${samples}`);
  }
  expect(runs.size).toBe(sites);
  // One cell has one name, whichever button opens it.
  expect(scenes.map(({ cell }) => cell)).toContain(own.cell);
});
