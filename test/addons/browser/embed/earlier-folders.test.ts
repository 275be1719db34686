/** The pages that `report` rebuilds for the folders of a release simulate what that release ran, whatever today's defaults are. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { listAdjustableSettings } from "../../../../src/addons/browser/page/engine/adjustable-settings.ts";
import { handleComparisonRequest } from "../../../../src/addons/browser/page/engine/run-comparison.ts";
import { handleSimulationRequest } from "../../../../src/addons/browser/page/engine/run-requests.ts";
import { loadStoredStudy } from "../../../../src/features/stored-sweep/index.ts";
import { called } from "../../../cli/call.ts";
import { RUNS, SWEEPS } from "../../../releases/fixtures.ts";
import { sweepHere } from "../../../support/threads-here.ts";

sweepHere();

async function rebuiltPage(folder: string) {
  expect(await called("report", folder, "--with-log")).toMatchObject({ code: 0 });
  const page = readFileSync(join(folder, "report.html"), "utf8");
  const part = (id: string) => JSON.parse(new RegExp(`id="${id}">(.*?)</script>`, "s").exec(page)[1]);
  return { asked: part("live-data"), scenes: part("live-scenes") };
}

function simulate(asked) {
  const answers = [...handleSimulationRequest({ id: 1, kind: "run", asked })];
  expect(answers.at(-1)).toEqual({ id: 1, kind: "done" });
  return answers.at(-2).result;
}

const figuresOf = ({ digest, metrics: { updates, missedEvents } }) => ({ digest, updates, missedEvents });

async function expectWhatIf(asked) {
  const [{ steps, own }] = listAdjustableSettings(asked).settings;
  const changed = { ...asked, set: steps[own === 0 ? 1 : own - 1].set };
  const answers = [];
  await handleComparisonRequest({ id: 1, kind: "judge", asked: changed, baseline: asked, worlds: 1 }, (answer) =>
    answers.push(answer),
  );
  expect(answers.at(-1)).toEqual({ id: 1, kind: "done" });
  expect(answers.findLast(({ kind }) => kind === "judged").derived).toEqual([]);
}

const pick = (folders, names: string[]) => folders.filter(({ version, name }) => names.includes(`${version} ${name}`));

it.each(pick(RUNS, ["0.16.0 runs/readings", "0.5.0 runs/readings"]))(
  "repeats the released run $name of $version",
  async ({ unpack }) => {
    const folder = unpack();
    const { asked } = await rebuiltPage(folder);
    const repeated = JSON.parse((await called("run", join(folder, "resolved.yaml"), "--json")).stdout);
    expect(Object.values(simulate(asked).protocols).map(figuresOf)).toEqual(
      Object.values(repeated.protocols).map(figuresOf),
    );
    await expectWhatIf(asked);
  },
);

it.each(
  pick(SWEEPS, [
    "0.16.0 sweeps/layouts",
    "0.16.0 sweeps/limited",
    "0.16.0 sweeps/secured",
    "0.16.0 sweeps/tuned",
    "0.5.0 sweeps/sizes",
  ]),
)("repeats a cell of the released sweep $name of $version", async ({ unpack }) => {
  const folder = unpack();
  const { asked, scenes } = await rebuiltPage(folder);
  const study = await loadStoredStudy(folder);
  const expectStored = async (spec, protocol: string, arms) => {
    const cells = [];
    for (const { cell } of arms) {
      const { stdout } = await called(
        "run",
        folder,
        "--cell",
        `${cell}`,
        "--seed",
        spec.seed,
        "--only",
        protocol,
        "--json",
      );
      cells.push(figuresOf(JSON.parse(stdout).protocols[protocol]));
    }
    expect(cells).toContainEqual(figuresOf(simulate(spec).protocols[protocol]));
  };
  for (const [protocol, arms] of Map.groupBy(study.arms, ({ protocol }) => protocol))
    await expectStored(asked, protocol, arms);
  for (const { arm, seed, scenario = asked.scenario, protocols } of scenes)
    await expectStored(
      { ...asked, seed, scenario },
      protocols[0],
      study.arms.filter(({ id }) => id === arm),
    );
  await expectWhatIf(asked);
});
