/** A tuned sweep reports its tests of faults, also those that it omits. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { loadStoredStudy } from "../../../src/features/stored-sweep/index.ts";
import { buildStudyReport, toStudyResult } from "../../../src/features/sweep/study-report.ts";
import { called } from "../../cli/call.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { sweepHere } from "../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

// The whole search simulates less than the four hours of one outage.
const file = temporary.write(
  "site.yaml",
  `duration: 10 min
nodes: { count: 1, placement: { kind: points, nodes: [[10 m, 0 m]], gateways: [[0 m, 0 m]] } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: { kind: sleepy-leaf, pollInterval: 5 min } }
routing: known
battery: cr2032
traffic: { kind: periodic, every: 20 s, size: 20 B }
protocols: [send-all]
verdict: { by: lifetime, require: [pdr >= 50 %] }
tune: { seeds: 2, budget: 12, radio.txPower: [0 dBm, 4 dBm] }
repeat: { seeds: 2 }
`,
);

async function printed(...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await called(...words);
  expect(code, stderr).toBe(0);
  return stdout.replace(/\s+/g, " ");
}

const brokenOf = async (...words: string[]) => JSON.parse(await printed(...words, "--json")).broken;

async function storedIn(folder: string) {
  const study = await loadStoredStudy(folder);
  return toStudyResult(await buildStudyReport(folder, study), study).broken;
}

it("every output has the reason for an omitted outage, and a folder without its record has the key too", async () => {
  const folder = join(temporary.folder, "omitted");
  const broken = await brokenOf("sweep", file, "--out", folder, "--workers", "1");
  expect(broken).toMatchObject({ nodes: 1, gateways: 1, leftOut: [{ fault: "gateway" }] });
  expect(broken.protocols.map(({ harms }) => harms)).toEqual([{}]);
  expect(await storedIn(folder)).toEqual(broken);
  const [{ reason }] = broken.leftOut;
  expect(await printed("sweep", file, "--out", folder, "--workers", "1")).toContain(reason);
  expect(readFileSync(join(folder, "report.html"), "utf8").includes(reason)).toBe(true);

  rmSync(join(folder, "faults"), { recursive: true });
  expect(await storedIn(folder)).toMatchObject({ protocols: [], leftOut: [{ fault: "gateway" }] });
});

it("--faults runs the outage whatever it costs", async () => {
  const broken = await brokenOf("sweep", file, "--out", join(temporary.folder, "all"), "--workers", "1", "--faults");
  expect(broken.protocols[0].harms).toHaveProperty("gateway");
  expect(broken.leftOut).toBeUndefined();
});
