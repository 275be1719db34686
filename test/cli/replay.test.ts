import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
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

/** Replays the folder as if its manifest said this. */
function replayed(change: object, ...words: readonly string[]) {
  writeFileSync(join(out, "manifest.json"), JSON.stringify({ ...manifest, ...change }));
  return called("replay", out, ...words);
}
/** Digests of which one is another. */
const others = () => ({ digests: { ...manifest.digests, deadband: "0123456789abcdef" } });

describe("replay --verify", () => {
  it("is silent where the same version comes to the same", async () => {
    const { code, stdout, stderr } = await replayed({}, "--verify");
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toMatch(/^deadband {2}[0-9a-f]{16} {2}as before$/m);
    expect(resonance(["replay", out, "--verify"])).toEqual({ code, stdout, stderr });
  });

  it("asks for a report where the same version comes to something else", async () => {
    const { code, stdout, stderr } = await replayed(others(), "--verify");
    expect(code).toBe(1);
    expect(stdout).toMatch(/^deadband {2}[0-9a-f]{16} {2}was 0123456789abcdef$/m);
    expect(stderr).toContain("deadband gave a different digest.\n");
    expect(stderr).toContain(
      `stored by the same version, ${VERSION}: please report it, unless you changed the program`,
    );
  });

  it("says that an older version wrote the folder, and what has changed since", async () => {
    const { code, stderr } = await replayed({ version: "0.1.0", ...others() }, "--verify");
    expect(code).toBe(1);
    expect(stderr).toContain(
      `${out} was written by resonance-sim 0.1.0; this is ${VERSION}, which models some things differently: results may differ.\n`,
    );
    expect(stderr).toContain("\nWhat has changed since:\n- Channel check costs follow the board's data sheet.\n");
    expect(stderr).not.toContain("please report it");
    const { stdout } = await replayed({ version: "0.1.0", ...others() }, "--verify", "--json");
    expect(JSON.parse(stdout)).toMatchObject({ storedBy: "0.1.0", damages: [], differing: ["deadband"] });
  });

  it("says so also where the digests agree", async () => {
    const { code, stderr } = await replayed({ version: "0.1.0" }, "--verify");
    expect(code).toBe(0);
    expect(stderr).toMatch(/ was written by resonance-sim 0\.1\.0; .+\nThe digests still agree: /);
  });

  it("says that a newer version wrote the folder", async () => {
    const newer = `${out} was written by resonance-sim 99.0.0, which is newer than this one, ${VERSION}: results may differ.\n`;
    const differing = await replayed({ version: "99.0.0", ...others() }, "--verify");
    expect(differing).toMatchObject({ code: 1, stderr: `deadband gave a different digest.\n${newer}` });
    expect((await replayed({ version: "99.0.0" }, "--verify")).stderr).toMatch(`${newer}The digests still agree`);
  });

  it("names files that are damaged, also those that it does not take to run again", async () => {
    const result = join(out, "result.json");
    const text = readFileSync(result);
    appendFileSync(result, " ");
    const { code, stderr } = await replayed({ version: "0.1.0" }, "--verify");
    writeFileSync(result, text);
    expect(code).toBe(0);
    expect(stderr).toContain(`${result}: found other content (SHA-256`);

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
  it("without --verify says whose folder it is where another version wrote it", async () => {
    expect(await replayed({})).toMatchObject({ code: 0, stderr: "" });
    const { code, stderr } = await replayed({ version: "0.1.0" });
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: expect.stringMatching(/^.+ was written by resonance-sim 0\.1\.0; .+\n$/),
    });
  });

  it("tells programs the same", async () => {
    const { stdout } = await replayed({ version: "0.1.0", ...others() }, "--verify", "--json");
    expect(JSON.parse(stdout)).toMatchObject({
      version: VERSION,
      storedBy: "0.1.0",
      differing: ["deadband"],
      damages: [],
    });
    expect(JSON.parse(stdout).changes).toContain("Channel check costs follow the board's data sheet.");
  });
});
