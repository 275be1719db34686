/** A metric that a release did not store is not known in its sweeps, which still merge and resume. */
import { readFileSync } from "node:fs";
import { parse } from "csv-parse/sync";
import { expect, it } from "vitest";
import { merge } from "../../src/features/sweep/index.ts";
import { called } from "../cli/call.ts";
import { SWEEPS } from "./fixtures.ts";

const SIZES = SWEEPS.filter(({ name }) => name === "sweeps/sizes");
const exported = async (folder: string) => parse((await called("results", folder)).stdout, { columns: true });

it.each(SIZES)("a sweep of $version merges with all its values", async ({ unpack }) => {
  const folder = unpack();
  await merge(`${folder}-merged`, [folder], {});
  const stored = parse(readFileSync(`${folder}.csv`), { columns: true });
  expect(await exported(`${folder}-merged`)).toMatchObject(stored.map((row) => ({ understoodShare: "", ...row })));
});

it.each(SIZES.filter(({ version }) => version === "0.12.0"))(
  "a sweep of $version resumes in its folder",
  async ({ unpack }) => {
    const folder = unpack();
    const { code, stderr } = await called("sweep", `${folder}.yaml`, "--out", folder, "--workers", "1", "--json");
    expect(code, stderr).toBe(0);
    expect((await exported(folder)).map(({ bytesOnAir }) => bytesOnAir > 0)).toEqual(Array(8).fill(true));
  },
);
