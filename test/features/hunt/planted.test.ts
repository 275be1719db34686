/**
 * A hunt (a search over random faults) finds bugs that are planted in the built-in protocols. Each of `BUGS` is a list of text edits
 * to the sources, and `runPlanted` runs the command line with those edits applied.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import type { HuntResult } from "../../../src/features/hunt/index.ts";
import { BUGS, editsFor } from "../../../src/tools/hunt/planted/bugs.ts";
import { CLI, GENERAL_SCENARIO, runPlanted } from "../../../src/tools/hunt/planted/run-planted.ts";
import { applyEdits, type SourceEdit } from "../../../src/tools/planted-bugs/patch-sources.ts";
import { read } from "../../../src/tools/project.ts";

function applyAll(edits: readonly SourceEdit[]): void {
  for (const [file, own] of Map.groupBy(edits, (edit) => edit.file)) applyEdits(read(file), own);
}

it("each bug can be planted in the present sources, and has its row in the README", () => {
  const readme = read("src/tools/hunt/planted/README.md").replaceAll(/ +/g, " ");
  for (const [name, { title, source }] of Object.entries(BUGS)) {
    applyAll(editsFor([name]));
    expect(readme).toContain(`| ${title} | ${source} |`);
  }
  const [edit] = BUGS["ids-kept"].edits;
  // An edit must match exactly one passage.
  for (const text of ["no such text", "const"]) expect(() => applyAll([{ ...edit, text }])).toThrow();
});

// `npm run test:hunt:planted` plants all bugs, and also hunts the copies without bugs.
it("hunt finds a planted bug and shrinks its scenario", () => {
  const out = mkdtempSync(join(tmpdir(), "resonance-planted-"));
  onTestFinished(() => rmSync(out, { recursive: true }));
  const bugs = ["repeat-delivered"];
  const options = ["--runs", "8", "--seed", "1", "--workers", "1", "--out", out, "--json"];
  const { status, stdout } = runPlanted(bugs, CLI, "hunt", GENERAL_SCENARIO, ...options);
  expect(status).toBe(1);
  const output: HuntResult = JSON.parse(stdout);
  // "twice": a message was delivered twice.
  expect(output.findings).toMatchObject([
    { protocol: "meshtastic", kind: "twice", isShrunk: true, isRepeatable: true },
  ]);
  const [{ nodes, faults }] = output.findings;
  expect(nodes).toBeLessThan(5);
  expect(faults).toBeLessThanOrEqual(3);
});
