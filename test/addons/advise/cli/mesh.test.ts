/** `resonance advise` for a table of Meshtastic links. `called` runs the command line; `sweepHere` simulates in the test's thread. */
import { mkdirSync, readFileSync } from "node:fs";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { poolThreads } from "../../../../src/platform/node/thread-pool.ts";
import type { SweepJob } from "../../../../src/study/job.ts";
import { called } from "../../../cli/call.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { sweepHere } from "../../../support/threads-here.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());

/** Collapses whitespace, to undo line wrapping. */
const oneLine = (text) => text.replace(/\s+/gu, " ");

/** Roof (1) links to Tower (2) and School (5); Mill (3) and Farm (4) link only to Tower. INFO has the names. */
const LINKS = `node,neighbour,snr
!00000001,!00000002,-3
!00000002,!00000003,-5
!00000002,!00000004,-6
!00000001,!00000005,2
`;
const nodeEntry = (name, num) =>
  `"!0000000${num}": { "num": ${num}, "user": { "id": "!0000000${num}", "longName": "${name}" }, "position": { "latitude": 49.8, "longitude": 9.9${num} } }`;
/** The output of `meshtastic --info` on Roof, with each node's name and position. */
const INFO = `Owner: Roof (ROOF)
My info: { "myNodeNum": 1 }
Nodes in mesh: { ${["Roof", "Tower", "Mill", "Farm", "School"].map((name, i) => nodeEntry(name, i + 1)).join(", ")} }
`;

const HOUR_MS = 3_600_000;

/** Fires the `--time "1 h"` timeout after this many seeds, independently of machine speed. */
function expireAfterSeeds(seeds: number): void {
  const timers = vi.spyOn(globalThis, "setTimeout");
  const begin = vi.mocked(poolThreads.begin);
  const threadHere = begin.getMockImplementation()!;
  begin.mockImplementation(() => {
    const thread = threadHere();
    const { postMessage } = thread;
    const fireTimeout = () => {
      const [callback] = timers.mock.calls.find(([, delayMs]) => delayMs! > HOUR_MS / 2 && delayMs! <= HOUR_MS)!;
      callback();
    };
    const post = (job: SweepJob) => (job.seed < seeds ? postMessage(job) : fireTimeout());
    return Object.assign(thread, { postMessage: post });
  });
  onTestFinished(() => {
    timers.mockRestore();
    begin.mockImplementation(threadHere);
  });
}

describe("advise for a mesh", () => {
  it("analyses a link table, with names and gateway from the --places file", async () => {
    const links = temporary.write("links.csv", LINKS);
    const info = temporary.write("info.txt", INFO);
    expireAfterSeeds(2);
    const { code, stdout } = await called(
      ...["advise", links, "--places", info, "--out", `${temporary.folder}/out`, "--time", "1 h"],
    );
    expect(code).toBe(0);
    const cutOff = /Tower, 2 [^.]* Roof \(Mill and Farm\)/u;
    expect(oneLine(stdout)).toMatch(cutOff);
    expect(oneLine(stdout)).toMatch(/a reading every 15 min \d+ %/u);
    expect(oneLine(stdout)).toMatch(/December\b.* 50° north .* RAK4631 .*, 4 nodes: /u);
    expect(readFileSync(`${temporary.folder}/out/answers.txt`, "utf8")).toContain("Without Tower");
    const closing = stdout.split("\n\n").at(-1).trimEnd().split("\n");
    const { headline } = JSON.parse(readFileSync(`${temporary.folder}/out/advice.json`, "utf8"));
    expect(closing.pop()).toContain("answers.txt");
    expect(oneLine(closing.join(" "))).toBe(oneLine(headline));
    expect((await called("report", `${temporary.folder}/out`)).code).toBe(0);
    const page = oneLine(readFileSync(`${temporary.folder}/out/report.html`, "utf8"));
    expect(page).toMatch(/class="headline"><span>With the preset \w+, the PDR is \d+ %/u);
    expect(page).toMatch(new RegExp(`<dd>[^<]*${cutOff.source}`));
    const drafted = await called("validate", `${temporary.folder}/out/scenario.yaml`);
    expect(oneLine(drafted.stdout)).toMatch(/\b5 nodes[^.]* Roof [^.]*gateway[^.]* 4 [^.]*links/);
  });

  it("prints one JSON document, even if nothing can be simulated", async () => {
    const json = async (name, text) => {
      const out = `${temporary.folder}/${name}-out`;
      const words = ["advise", temporary.write(name, text), "--gateway", "!00000001", "--time", "1 h", "--out", out];
      return JSON.parse((await called(...words, "--json")).stdout);
    };
    expireAfterSeeds(2);
    expect(await json("good.csv", LINKS)).toMatchObject({
      linkBasis: "good",
      topology: { critical: [{ node: "!00000002", cutOff: ["!00000003", "!00000004"] }], isolated: [] },
      simulation: { preset: { chosen: { pdr: expect.any(Number) } } },
    });
    // At an SNR of −25 dB, no link is usable.
    const weak = LINKS.replace(/,-?\d$/gmu, ",-25");
    expect(await json("weak.csv", weak)).toMatchObject({ linkBasis: "all", simulation: null, scenario: null });
  });

  it("does not overwrite a user's file", async () => {
    const links = temporary.write("links.csv", LINKS);
    mkdirSync(`${temporary.folder}/own`);
    const own = temporary.write("own/scenario.yaml", "title: Mine\n");
    const { code, stderr } = await called("advise", links, "--out", `${temporary.folder}/own`);
    expect(code).toBe(2);
    expect(stderr).toMatch(/scenario\.yaml/);
    expect(readFileSync(own, "utf8")).toBe("title: Mine\n");
  });

  it("suggests node names if --gateway is unknown", async () => {
    const links = temporary.write("links.csv", LINKS);
    const { code, stderr } = await called("advise", links, "--gateway", "roof");
    expect(code).toBe(2);
    expect(stderr).toMatch(/--gateway "roof".*!00000001/);
  });

  it("treats a log with a position in each row as a log, not as a mesh", async () => {
    const rows = ["a", "b", "a", "b"].map((name, i) => `2026-03-01 00:0${i},${name},49.8,9.9,21.${i}`);
    const log = temporary.write("log.csv", ["time,node,lat,lon,temperature", ...rows].join("\n"));
    const { code, stderr } = await called("advise", log, "--gateway", "a");
    expect(code).toBe(2);
    expect(stderr).toContain("is a log");
  });
});
