/** Stored results are upgraded where they are opened, so other code has no reason to name a release. */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { RELEASES } from "../releases/fixtures.ts";

const root = join(import.meta.dirname, "../..");
const MAY_NAME_RELEASES = [
  /^src\/(run|study)\/store\//,
  /\/(version|release-fixtures)\.ts$/,
  // It pins a package whose version equals one of ours.
  /\/tensorflow\.ts$/,
];

const releasesIn = (text: string) =>
  RELEASES.map(({ version }) => version).filter((version) =>
    new RegExp(`(?<![\\d.])${version.replaceAll(".", "\\.")}(?!\\.?\\d)`).test(text),
  );

it("only the stores and their upgrades name a release", () => {
  const files = globSync("{src,sim,models,reports}/**/*.{ts,mjs}", { cwd: root })
    .map((path) => path.replaceAll("\\", "/"))
    .filter((path) => !MAY_NAME_RELEASES.some((allowed) => allowed.test(path)));
  expect(files.length).toBeGreaterThan(1000);
  expect(files.filter((path) => releasesIn(readFileSync(join(root, path), "utf8")).length > 0)).toEqual([]);
});

it("finds a release in a comment, but not in a longer number", () => {
  expect(releasesIn("// Absent before 0.11.0. The address is 10.1.0.1.")).toEqual(["0.11.0"]);
});
