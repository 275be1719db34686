/** A stored limit is a text. The fixture is a sweep of 0.16.0 whose limit calls `nrmse` by its former name, `belief error`. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { expect, it, onTestFinished } from "vitest";
import { openSweep, QuestionError } from "../../src/index.ts";
import { loadStudyHeader, saveStudyHeader } from "../../src/platform/node/study-header.ts";
import { createMeasuresReader } from "../../src/study/store/arms.ts";
import { SweepStore } from "../../src/study/store/sweep-store.ts";
import { called } from "../cli/call.ts";
import { temporaryFolder } from "../cli/temporary.ts";

function unpack() {
  const { folder, remove } = temporaryFolder();
  onTestFinished(remove);
  const files = unzipSync(readFileSync(join(import.meta.dirname, "../fixtures/former-name.zip")));
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
  return folder;
}

it("a limit under a former name still decides the winner", async () => {
  const { conclusion } = await openSweep(unpack());
  expect(conclusion.limits).toMatchObject([{ text: "nrmse <= 5 %", metric: "nrmse", value: 0.05 }]);
  expect(conclusion.groups[0].winner).toBe("fine");
});

it.each([
  ["limit", { verdict: { by: "lifetime", require: ["forgotten name <= 5 %"] } }],
  ["expectation", { expect: ["forgotten name <= 5 %"] }],
])("a stored %s that cannot be read is an error, and the runs can still be exported", async (_, change) => {
  const folder = unpack();
  const store = await SweepStore.open(join(folder, "results.sqlite"));
  saveStudyHeader(store, { ...loadStudyHeader(store), ...change });
  store.close();
  await expect(openSweep(folder)).rejects.toThrow(QuestionError);
  expect(await called("report", folder)).toMatchObject({ code: 2, stderr: expect.stringContaining("forgotten name") });
  expect((await called("results", folder)).code).toBe(0);
});

it("a limit relative to the best accuracy is readable", () => {
  const read = createMeasuresReader(["accuracy"], { verdict: { require: ["accuracy >= best - 2 %"] } });
  expect(read([0.9]).accuracy).toBe(0.9);
});
