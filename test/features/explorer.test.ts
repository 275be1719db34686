/**
 * The data of the explorer (the interactive plot in a study's report), and the link from a result to the run that produced it.
 * An arm is one protocol with one combination of settings. A view's `places` are [arm, panel, line, x], and an estimate is
 * [mean, low, high]. `madeUp` and `studyOf` build synthetic studies; `circumstances` are swept factors.
 */

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { renderSpec } from "../../reports/render/svg.ts";
import { findOutliers } from "../../src/features/answer/outliers.ts";
import { buildPlot, plotFigure } from "../../src/features/plot/plot.ts";
import { readStoredCell } from "../../src/features/stored-sweep/stored-cell.ts";
import { sweepInFolder } from "../../src/features/sweep/index.ts";
import { runCommandsIn } from "../../src/features/sweep/study-report.ts";
import { studyOf } from "../study/conclusion/made-study.ts";
import { circumstancesOf, madeUp } from "../support/made-studies.ts";
import { axisOf } from "../support/studies.ts";
import { sweepHere } from "../support/threads-here.ts";
import { exploredView, LARGE } from "../views/study/cases.ts";
import { STUDIES } from "./answer-studies.ts";

sweepHere();

describe("the explorer", () => {
  const study = madeUp({ thresholds: [0.1, 0.3], circumstances: circumstancesOf({ "nodes.count": 2 }) });
  const { views, metrics, arms } = exploredView(study).explorer!;

  it("opens with the same marks as `report --metric`", () => {
    const { places, panels, lines } = views[0];
    const { estimates } = metrics.find(({ path }) => path === "energyJ")!;
    const { marks } = plotFigure(buildPlot(study, { metric: "energyJ", facets: [] }));
    const shown = places.map(([arm, panel, line, x]) => [panels[panel], lines[line], x, ...estimates[arm]]);
    const rounded = (value?: number) => Number(value!.toPrecision(5));
    expect(shown).toEqual(
      marks.map((one) => [one.panel, one.line, one.x, ...[one.mean, one.low, one.high].map(rounded)]),
    );
  });

  it("places every arm in every view", () => {
    expect(new Set(views.map(({ kind }) => kind)).size).toBe(3);
    for (const { places } of views) expect(new Set(places.map(([arm]) => arm))).toEqual(new Set(arms.keys()));
  });

  it("marks the ineligible points of the trade-off, if a question is asked", async () => {
    const lossy = madeUp({ thresholds: [0.1, 0.9] });
    const openPointsIn = async (study) =>
      (await renderSpec(exploredView(study).explorer!.tradeOff!)).match(/<path[^>]*"point"[^>]*fill="#ffffff"/g);
    // Each of the three protocols misses 70 % of the alarms at 0.9.
    expect(await openPointsIn({ ...lossy, verdict: { by: "lifetime" } })).toHaveLength(3);
    expect(await openPointsIn(lossy)).toBeNull();
  });

  it("has every mark inside its own interval", () => {
    const missed = metrics.find(({ path }) => path === "missedAlarms")!;
    expect(missed.estimates.some(([mean, low, high]) => low < mean && mean < high)).toBe(true);
    const outside = metrics
      .flatMap(({ estimates }) => estimates)
      .filter(([mean, low, high]) => mean < low || mean > high);
    expect(outside).toEqual([]);
  });

  it("keeps the main views of a large sweep, and records that it left out others", () => {
    const large = exploredView(LARGE).explorer!;
    expect(large.views.slice(0, 2).map(({ kind }) => kind)).toEqual(["lines", "trade-off"]);
    expect(large.isReduced).toBe(true);
    expect(exploredView(study).explorer!.isReduced).toBe(false);
  });
});

describe("the explorer of protocols with unrelated settings", () => {
  /** Three protocols at two sizes, each with `count` values of a setting that only it has. */
  function unrelated(count: number) {
    const thresholds = Array.from({ length: count }, (_, i) => i / 100);
    const circumstances = circumstancesOf({ "nodes.count": 2 });
    const study = madeUp({ thresholds, circumstances, worlds: 2 });
    const paths = {
      mqtt: "protocols.mqtt.batch",
      deadband: "protocols.deadband.delta",
      resonance: "protocols.resonance.threshold",
    };
    return {
      ...study,
      axes: [...Object.values(paths).map((path) => axisOf(path, thresholds, true)), ...circumstances],
      arms: study.arms.map((arm) => ({ ...arm, choices: { [paths[arm.protocol]]: Object.values(arm.choices)[0] } })),
    };
  }

  it.each([4, 9])("repeats no arm in a view, and omits none from a common axis, with %i values", (count) => {
    const { views, arms } = exploredView(unrelated(count)).explorer!;
    for (const { places } of views) expect(new Set(places.map(([arm]) => arm)).size).toBe(places.length);
    const bySize = views.filter(({ kind, by }) => kind === "lines" && by === "nodes.count");
    expect(new Set(bySize.flatMap(({ places }) => places.map(([arm]) => arm))).size).toBe(arms.length);
  });

  it("opens with a panel for each factor value, where the full grid has 32", () => {
    expect(exploredView(unrelated(4)).explorer!.views[0].panels).toHaveLength(2);
    expect(buildPlot(unrelated(4), { metric: "energyJ", facets: [] }).panels).toHaveLength(32);
  });

  it("opens on the error if the first parameter would hide a protocol", () => {
    expect(exploredView(STUDIES.limited).explorer!.first.x).toBe("nrmse");
    expect(exploredView(STUDIES.factor).explorer!.first.x).toBe("nodes.count");
  });

  it("draws all settings of a protocol in one style in the trade-off", () => {
    expect(exploredView(unrelated(4)).explorer!.views.find(({ kind }) => kind === "trade-off")!.lines).toHaveLength(3);
  });

  it("can draw one metric against another although no alarm was missed", () => {
    const { views, tradeOff } = exploredView(unrelated(4)).explorer!;
    expect(views.map(({ kind }) => kind)).toContain("trade-off");
    expect(tradeOff).toBeUndefined();
  });
});

describe("outliers", () => {
  // Every seed has 1000 transmissions, except the fifth.
  const withFifth = (fifth: number, { seeds = 8 } = {}) =>
    studyOf([{ protocol: "mqtt", energyJ: 1, world: (seed) => ({ transmissions: seed === 4 ? fifth : 1000 }) }], seeds);

  it.each([5, 8])("are runs far from those of the other seeds, with %i seeds", (seeds) => {
    const study = withFifth(3000, { seeds });
    expect(findOutliers(study, ["transmissions"])).toMatchObject([{ seed: study.seeds[4], ratio: 3 }]);
  });

  it("exclude small deviations from otherwise identical seeds", () => {
    expect(findOutliers(withFifth(1010), ["transmissions"])).toEqual([]);
  });
});

it("names the cell (combination of swept values) that repeats an arm, also after an excluded combination", async () => {
  const folder = mkdtempSync(join(tmpdir(), "resonance-explorer-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const [file, out] = [join(folder, "scenario.yaml"), join(folder, "out")];
  writeFileSync(
    file,
    `title: Three sizes
seed: one
duration: 1 min
nodes: { count: 3, board: nrf52840, gateways: 1, placement: { kind: grid, spacing: 20 m, columns: 3 } }
channel: { environment: ideal }
radio: { kind: ieee802154, listening: always-on }
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 2 Hz, episode: { every: 10 min, lasts: 2 min, magnitude: [15 Hz, 30 Hz] } }
protocols: { mqtt: { qos: 0 } }
sweep:
  nodes.count: [3, 4, 5]
  except: [nodes.count > 3 and nodes.count < 5]
`,
  );
  const { study } = await sweepInFolder({ file, seed: undefined, set: [], seeds: 1 }, out, { workers: 1 });
  const { cells } = runCommandsIn(out);
  const repeated = await Promise.all(
    study.arms.map(({ id }) => readStoredCell(out, String(cells.get(id)), study.seeds[0])),
  );
  expect(repeated.map(({ request }) => request.set[0])).toEqual(["nodes.count=3", "nodes.count=5"]);
});
