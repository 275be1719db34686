/**
 * `replay --verify` reruns a result folder and compares each protocol's digest (a hash of its events) with the one in the manifest.
 * The folder holds a run of send-all and deadband on three nodes. Exit code 1 means that a digest differs, and 2 bad input.
 */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { changesSince } from "../../src/run/result/result-changes.ts";
import { VERSION } from "../../src/run/version.ts";
import { called } from "./call.ts";
import { resonance } from "./launch.ts";
import { SCENARIO, type Temporary, temporaryFolder } from "./temporary.ts";

let temporary: Temporary;
let out = "";
let manifest: { readonly digests: { readonly [protocol: string]: string } };
beforeAll(async () => {
  temporary = temporaryFolder();
  out = join(temporary.folder, "out");
  const file = temporary.write("three.yaml", SCENARIO);
  expect((await called("run", file, "--json", "--save-at", "5 min", "--out", out)).code).toBe(0);
  manifest = JSON.parse(readFileSync(join(out, "manifest.json"), "utf8"));
});
afterAll(() => temporary.remove());

/** Replays the folder with these changes to its manifest. */
function replayed(change: object, ...words: readonly string[]) {
  writeFileSync(join(out, "manifest.json"), JSON.stringify({ ...manifest, ...change }));
  return called("replay", out, ...words);
}
/** The stored digests, with one of them altered. */
const alteredDigests = () => ({ digests: { ...manifest.digests, deadband: "0123456789abcdef" } });

describe("replay --verify", () => {
  it("prints no warning if the same version reproduces the digests", async () => {
    const { code, stdout, stderr } = await replayed({}, "--verify");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(/^deadband {2}[0-9a-f]{16} {2}as before$/m);
    expect(resonance(["replay", out, "--verify"])).toEqual({ code, stdout, stderr });
  });

  it("asks for a bug report if the same version gives a different digest", async () => {
    const { code, stdout, stderr } = await replayed(alteredDigests(), "--verify");
    expect(code).toBe(1);
    expect(stdout).toMatch(/^deadband {2}[0-9a-f]{16} {2}was 0123456789abcdef$/m);
    for (const fact of ["deadband", VERSION, "report it"]) expect(stderr).toContain(fact);
  });

  it("reports that an older version wrote the folder, and lists the result changes since", async () => {
    const { code, stderr } = await replayed({ version: "0.1.0", ...alteredDigests() }, "--verify");
    expect(code).toBe(1);
    for (const fact of [out, "0.1.0", VERSION, changesSince("0.1.0")[0]]) expect(stderr).toContain(fact);
    expect(stderr).not.toContain("report it");
    const { stdout } = await replayed({ version: "0.1.0", ...alteredDigests() }, "--verify", "--json");
    expect(JSON.parse(stdout)).toMatchObject({ storedBy: "0.1.0", damages: [], differing: ["deadband"] });
  });

  it("reports the older version even if the digests agree", async () => {
    const { code, stderr } = await replayed({ version: "0.1.0" }, "--verify");
    expect(code).toBe(0);
    expect(stderr).toMatch(/0\.1\.0.*agree/s);
  });

  it("reports that a newer version wrote the folder", async () => {
    const differing = await replayed({ version: "99.0.0", ...alteredDigests() }, "--verify");
    expect(differing.code).toBe(1);
    for (const fact of ["99.0.0", "newer", VERSION, "deadband"]) expect(differing.stderr).toContain(fact);
    expect(differing.stderr).not.toContain("report it");
    const agreeing = await replayed({ version: "99.0.0" }, "--verify");
    expect(agreeing).toMatchObject({ code: 0, stderr: expect.stringMatching(/99\.0\.0.*newer.*agree/s) });
  });

  it("names damaged files, including those that the replay does not need", async () => {
    const result = join(out, "result.json");
    const text = readFileSync(result);
    appendFileSync(result, " ");
    const { code, stderr } = await replayed({ version: "0.1.0" }, "--verify");
    writeFileSync(result, text);
    expect(code).toBe(0);
    const line = stderr.split("\n").find((one) => one.includes(`${result}: found `));
    expect(line).toContain("SHA-256");
  });

  it("refuses a folder whose checkpoint is missing", async () => {
    const checkpoint = join(out, "checkpoint.json");
    const document = readFileSync(checkpoint);
    rmSync(checkpoint);
    const refused = await replayed({ version: "0.1.0" }, "--verify");
    writeFileSync(checkpoint, document);
    expect(refused).toMatchObject({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining("checkpoint.json: found nothing"),
    });
  });
});

describe("replay", () => {
  it("without --verify, notes only that another version wrote the folder", async () => {
    expect(await replayed({})).toMatchObject({ code: 0, stderr: "" });
    const { code, stderr } = await replayed({ version: "0.1.0" });
    expect({ code, stderr }).toEqual({ code: 0, stderr: expect.stringMatching(/^.* 0\.1\.0.*\n$/) });
  });

  it("--json gives the versions, differing protocols and result changes", async () => {
    const { stdout } = await replayed({ version: "0.1.0", ...alteredDigests() }, "--verify", "--json");
    expect(JSON.parse(stdout)).toMatchObject({
      version: VERSION,
      storedBy: "0.1.0",
      differing: ["deadband"],
      damages: [],
    });
    expect(JSON.parse(stdout).changes).toContain(changesSince("0.1.0")[0]);
  });
});
