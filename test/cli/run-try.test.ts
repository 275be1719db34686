// `run --try` prints changes that can be pasted after `--set`, and leaves the run itself as it is.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { RunResult } from "../../src/run/result/result.ts";
import { sweepHere } from "../support/threads-here.ts";
import { calledIn } from "./call.ts";
import { SCENARIO, temporaryFolder } from "./temporary.ts";

sweepHere();
const temporary = temporaryFolder();
afterAll(() => temporary.remove());
const called = (...words: readonly string[]) => calledIn(temporary.folder, ...words);
const resultOf = async (...words: readonly string[]): Promise<RunResult> =>
  JSON.parse((await called("run", ...words, "--json", "--workers", "1")).stdout);

/** The jamming outlasts the clients' queues. */
const JAMMED = `duration: 3 min
nodes: { count: 2, board: esp32, placement: { kind: grid, spacing: 10 m } }
channel: { environment: ideal }
radio: { kind: wifi, sleep: light }
battery: li-ion-18650
traffic: { kind: periodic, every: 3 s, size: 80 B }
faults: [{ kind: jammed, who: all, at: 30 s, for: 60 s }]
protocols:
  common: { kind: mqtt, qos: 1, keepAlive: 5 s, queueMessages: 4 }
  own: { kind: mqtt, keepAlive: 5 s, queueMessages: 4, radio: { rate: 2 Mbit/s } }
`;
temporary.write("jammed.yaml", JAMMED);
temporary.write("sound.yaml", SCENARIO);

/** Splits a text into words, as a shell does. */
function shellWords(text: string): readonly string[] {
  return execFileSync("sh", ["-c", `printf '%s\\0' ${text}`], { encoding: "utf8" })
    .split("\0")
    .slice(0, -1);
}

/** Expects each row to give its digest and metrics again, when it is added to the command. Returns the rows' changes. */
async function expectRowsToRepeat(...command: readonly string[]): Promise<readonly string[]> {
  const { trials, protocols } = await resultOf(...command, "--try");
  for (const { protocol, rows } of trials!) {
    for (const { set, digest, metrics } of rows) {
      const pasted = await resultOf(...command, ...set.flatMap((one) => ["--set", one]));
      expect(pasted.protocols[protocol].digest, set.join()).toBe(digest);
      expect(pasted.protocols[protocol].metrics, set.join()).toEqual(metrics);
    }
    // Rows that all equalled the run as written would pass too.
    expect(rows.filter(({ digest }) => digest !== protocols[protocol].digest).length).toBeGreaterThan(2);
  }
  return trials!.flatMap(({ rows }) => rows.flatMap(({ set }) => set));
}

describe("a pasted row gives its figures again", () => {
  it("beside other protocols, and in a protocol's own radio", async () => {
    const changes = await expectRowsToRepeat("./jammed.yaml");
    expect(changes).toEqual(expect.arrayContaining(["radio.rate=11 Mbit/s", "protocols.own.radio.rate=11 Mbit/s"]));
  });

  it("with --only, --set and --seed", async () => {
    const flags = ["--only", "common", "--set", "protocols.common.queueMessages=2", "--seed", "other"];
    const changes = await expectRowsToRepeat("./jammed.yaml", ...flags);
    expect(changes).toContain("protocols.common.queueMessages=8");
    expect(changes.join()).not.toContain("protocols.own");
  });

  it("in the cell that a sweep names", async () => {
    const swept = ["--only", "common", "--set", "protocols.common.queueMessages=64,3", "--seeds", "2"];
    const { stderr } = await called("sweep", "./jammed.yaml", ...swept, "--workers", "1", "--out", "./swept");
    const [folder, ...flags] = shellWords(/^Changes: npx resonance run (.*) --try$/m.exec(stderr)![1]);
    expect(await expectRowsToRepeat(`./${folder}`, ...flags)).toContain("protocols.common.queueMessages=12");
  });

  it("after a shell has read the printed label", async () => {
    const command = ["./jammed.yaml", "--only", "common"];
    const { stdout } = await called("run", ...command, "--try", "--workers", "1");
    const labels = Array.from(stdout.matchAll(/^("?[\w.]+=.*?) {2}/gm), ([, label]) => shellWords(label));
    const [{ rows }] = (await resultOf(...command, "--try")).trials!;
    expect(labels).toContainEqual(["radio.rate=11 Mbit/s"]);
    expect(rows.map(({ set }) => set)).toEqual(expect.arrayContaining(labels));
  });
});

it("leaves the run's results, text and exit code as they are", async () => {
  const command = ["./jammed.yaml", "--only", "common", "--set", "expect=[PDR >= 99 %]"];
  const { trials, ...tried } = await resultOf(...command, "--try");
  expect(trials).toHaveLength(1);
  expect(tried).toEqual(await resultOf(...command));
  const [plain, withTrials] = [await called("run", ...command), await called("run", ...command, "--try")];
  expect([plain.code, withTrials.code]).toEqual([1, 1]);
  expect(withTrials.stdout.startsWith(plain.stdout)).toBe(true);
});

it("prints the rows with a lighter task below a heading of their own", async () => {
  const { stdout } = await called("run", "./jammed.yaml", "--only", "common", "--try");
  const [same, lighter] = stdout.slice(stdout.indexOf("as written")).split("With a lighter task");
  expect(same).toContain("protocols.common.queueMessages=16");
  for (const change of ["faults=null", "traffic.every=12s"])
    expect([same, lighter].map((part) => part.includes(change))).toEqual([false, true]);
});

it("is suggested only where a run leaves something to improve, and has not tried it", async () => {
  const suggests = async (...words: readonly string[]) => (await called("run", ...words)).stderr.includes("--try");
  expect(await suggests("./jammed.yaml")).toBe(true);
  expect(await suggests("./sound.yaml")).toBe(false);
  expect(await suggests("./jammed.yaml", "--only", "own", "--try")).toBe(false);
  expect((await resultOf("./sound.yaml", "--try")).trials).toEqual([]);
  expect((await called("sweep", "./sound.yaml", "--workers", "1", "--out", "./sound")).stderr).not.toContain("--try");
});

it("stores its rows, for the page and for report", async () => {
  await called("run", "./jammed.yaml", "--only", "common", "--try", "--out", "./tried");
  const change = "protocols.common.queueMessages=16";
  expect(readFileSync(join(temporary.folder, "tried", "report.html"), "utf8")).toContain(change);
  expect((await called("report", "./tried", "--full")).stdout).toContain(change);
});
