/**
 * Only stored folders may have a metric's former name. The fixture has a run with a checkpoint and a sweep of 0.19.0, with such names in
 * `show`, `expect`, `verdict`, a reference curve and `--set`.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { unzipSync } from "fflate";
import { describe, expect, it } from "vitest";
import { handleSimulationRequest } from "../../src/addons/browser/page/engine/run-requests.ts";
import { loadStoredStudy } from "../../src/features/stored-sweep/index.ts";
import { readExampleRun } from "../../src/features/sweep/example-run.ts";
import { openResults } from "../../src/index.ts";
import { readExpectation } from "../../src/run/expect/parse-expectation.ts";
import { parseObjective } from "../../src/run/expect/parse-verdict.ts";
import { FORMER_NAMES } from "../../src/run/metrics/former-names.ts";
import { describeMetric, findMetric, suggestMetric } from "../../src/run/metrics/registry.ts";
import { renamedSettings } from "../../src/run/store/renamed-metrics.ts";
import { concludeStudy } from "../../src/study/conclusion/index.ts";
import { called } from "../cli/call.ts";
import { sweepHere } from "../support/threads-here.ts";
import { unpack } from "./fixtures.ts";

sweepHere();

const FILES = unzipSync(readFileSync(join(import.meta.dirname, "../fixtures/former-names-0.19.0.zip")));
const NAMES = Object.entries(FORMER_NAMES).flatMap(([path, names]) => names.map((name) => [name, path]));
const VERDICT = { by: "max lifeDays.firstDead", require: ["nrmse <= 5 %"] };

describe("every former name", () => {
  it("is unknown, and its refusal gives a name of its metric", () => {
    for (const [name, path] of NAMES) {
      const { label } = describeMetric(path);
      expect([findMetric(name), findMetric(label).path], name).toEqual([undefined, path]);
      expect(suggestMetric(name)).toContain(`"${label}"`);
    }
  });

  it("is translated wherever a stored scenario can have it", () => {
    for (const [name, path] of NAMES) {
      // In a limit, a colon ends the list of protocols.
      const limit = `total, b: ${name.replace(":", "")} at most stock`;
      const renamed = renamedSettings({
        show: [name.toUpperCase(), `${name} / total`, `energy/${name}`],
        expect: [limit],
        verdict: { by: `min ${name}`, require: [limit] },
        references: [{ source: name, metric: name, against: name }],
      });
      expect(renamed.show.map((one) => findMetric(one).path)).toEqual(
        [path, `${path} / energyJ`, `energyJ / ${path}`].map((one) => findMetric(one).path),
      );
      expect(parseObjective(renamed["verdict.by"])).toEqual({ metric: path, isMoreBetter: false });
      for (const text of [...renamed.expect, ...renamed["verdict.require"]])
        expect(readExpectation(text)).toEqual(readExpectation(`total, b: ${path} at most stock`));
      expect(renamed.references).toEqual([{ source: name, metric: path, against: path }]);
    }
  });
});

it("a group's name and today's names stay as they are", () => {
  const show = ["first node dead (total)", "PDR (sleep)", "tokens/s", "sleep energy"];
  expect(renamedSettings({ show }).show).toEqual(["lifeDays.firstDead (total)", ...show.slice(1)]);
});

it("a scenario with former names is refused", async () => {
  const { code, stdout } = await called("validate", join(unpack(FILES, "run"), "scenario.yaml"), "--json");
  expect(code).toBe(2);
  const paths = JSON.parse(stdout).problems.map(({ path }) => path);
  expect(paths).toEqual(expect.arrayContaining(["show[0]", "expect[0]", "verdict.by", "verdict.require[0]"]));
});

it("a stored run has today's names", async () => {
  const { result } = await openResults(unpack(FILES, "run"));
  expect(result.verdict).toMatchObject(VERDICT);
  expect(result.expectations).toMatchObject([{ text: "fine: transmissions > 1", isMet: true }]);
});

it("a stored sweep keeps its limits, the outcomes of its conditions, its curve and its example run", async () => {
  const folder = unpack(FILES, "sweep");
  const study = await loadStoredStudy(folder);
  expect(study).toMatchObject({ verdict: VERDICT, expect: ["forwards >= 0"], curves: [{ against: "transmissions" }] });
  const limits = study.conditions.flatMap(({ outcomes }) => outcomes.flatMap(({ limits }) => limits));
  expect(new Set(limits.map(({ text }) => text))).toEqual(new Set(VERDICT.require));
  expect(readExampleRun(folder, concludeStudy(study, { isSpent: true }))).toBeDefined();
});

it.each([
  ["run", "run", "resolved.yaml", []],
  ["resume", "run", "", ["--fresh"]],
  ["resume", "run", "checkpoint.json", ["--fresh", "--seed", "2"]],
  ["run", "sweep", "", ["--cell", "0", "--seed", "1"]],
])("`%s %s/%s` %j simulates with the stored limits", async (command, name, file, flags) => {
  const { stdout } = await called(command, join(unpack(FILES, name), file), ...flags, "--json");
  expect(JSON.parse(stdout)).toMatchObject({ verdict: VERDICT, expectations: [{ isMet: true }] });
});

it.each(["run", "sweep"])("the rebuilt page of the %s simulates with the stored limits", async (name) => {
  const folder = unpack(FILES, name);
  expect(await called("report", folder)).toMatchObject({ code: 0 });
  const page = readFileSync(join(folder, "report.html"), "utf8");
  const asked = JSON.parse(/id="live-data">(.*?)<\/script>/s.exec(page)[1]);
  expect([...handleSimulationRequest({ id: 1, kind: "run", asked })].at(-2).result.verdict).toMatchObject(VERDICT);
});
