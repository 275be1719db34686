import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { called } from "./call.ts";
import type { Ended } from "./launch.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "./temporary.ts";

let temporary: Temporary;
let out = "";
let traced: Ended;
beforeAll(async () => {
  temporary = temporaryFolder();
  out = join(temporary.folder, "out");
  const file = temporary.write("three.yaml", SCENARIO);
  traced = await called("run", file, "--json", "--trace", "--trace-limit", "2000", "--profile", "--out", out);
});
afterAll(() => temporary.remove());

describe("run --trace --profile", () => {
  it("writes a trace per protocol, reports truncation and the profile, and leaves the result unchanged", async () => {
    // Only send-all exceeds the --trace-limit of 2000 rows.
    expect(traced.code).toBe(0);
    expect(readdirSync(join(out, "trace"))).toEqual(["deadband.parquet", "send-all.parquet"]);
    expect(traced.stderr.match(/^.* 2,000 rows/gm)).toEqual([expect.stringContaining("send-all")]);
    expect(traced.stderr).toMatch(/Profile of send-all: 10 min simulated in [\d.]+ s/);
    expect(traced.stderr).toMatch(/^ {2}event +count +ms +of real time\n(.+\n)* {2}sample +\d+/m);
    expect(traced.stderr).toMatch(/memory.* [\d,]+ MB\.\n$/);
    const plain = await called("run", join(temporary.folder, "three.yaml"), "--json");
    expect(traced.stdout).toBe(plain.stdout);
  });

  it.each([
    [["--trace"], "--out"],
    [["--trace-limit", "5"], "needs --trace"],
    ...["0", "-1", "20000001"].map((rows) => [["--trace", "--out", "out", "--trace-limit", rows], `found ${rows},`]),
  ] as [string[], string][])("refuses %j", async (flags, cause) => {
    expect(await called("run", "any.yaml", ...flags)).toEqual({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining(cause),
    });
  });
});

it("a trace that would begin after the run's end is refused before it runs", async () => {
  const file = join(temporary.folder, "three.yaml");
  const late = await called("run", file, "--trace", "--trace-from", "11 min", "--out", join(temporary.folder, "late"));
  expect(late.code).toBe(2);
  expect(late.stderr).toMatch(/found 10 min, expected more than .*11 min/);
});

describe("trace", () => {
  const trace = (...args: string[]) => called("trace", out, ...args);

  it("prints the causal chain of a node's last event, and of a message's deliveries", async () => {
    const { code, stdout } = await trace("--protocol", "deadband", "--node", "gateway");
    expect(code).toBe(0);
    expect(stdout.split("\n")[0]).toMatch(/last event.* gateway.* deadband/);
    const [, message] = /publishes (\S+),/.exec(stdout)!;
    const { stdout: delivery } = await trace("--protocol", "deadband", "--message", message);
    expect(delivery).toMatch(new RegExp(`^How \\S+ received ${message}, in deadband:\n.+: sample \\(event\\)\n`));
    expect(delivery).toMatch(new RegExp(`gateway: receives ${message} after \\d hops?\n`));
  });

  it("--json prints the chain, each event caused by the previous one", async () => {
    const { causes } = JSON.parse((await trace("--protocol", "deadband", "--node", "gateway", "--json")).stdout);
    expect(causes.length).toBeGreaterThan(1);
    expect(causes.at(-1)).toMatchObject({ node: "gateway", timeUs: expect.any(Number) });
    for (let i = 1; i < causes.length; i++) expect(causes[i].cause).toBe(causes[i - 1].row);
  });

  it("requires --protocol if there are several traces", async () => {
    const { code, stdout, stderr } = await trace("--node", "gateway");
    expect({ code, stdout }).toEqual({ code: 2, stdout: "" });
    expect(stderr).toContain("found 2 traces, expected one of send-all, deadband (--protocol NAME)");
  });

  it.each([
    [{}, "Ask about --node NAME (--at TIME), or about --message ORIGIN:TIMESTAMP."],
    [
      { node: "nobody" },
      "--node nobody: found no such node in the trace of deadband, expected gateway, node-1, node-2, node-3.",
    ],
    [{ node: "gateway", at: "9" }, "--at: found 9, expected a time such as 10 s."],
    [{ node: "node-1", at: "0 s" }, expect.stringMatching(/deadband .* node-1 .* 0 s\b.* \d+ s/)],
    [{ at: "9 s", message: "x:1" }, "--at and --message exclude each other."],
    [{ message: "x:1" }, "The trace of deadband has no message x:1."],
    [{ message: "x" }, "--message: found x, expected ORIGIN:TIMESTAMP."],
  ])("rejects the options %j", async (options, sentence) => {
    const flags = Object.entries(options).flatMap(([flag, value]) => [`--${flag}`, value]);
    const { code, stderr } = await trace("--protocol", "deadband", ...flags);
    expect([code, stderr.trimEnd()]).toEqual([2, sentence]);
  });
});
