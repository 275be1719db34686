/** Draws the figures of the paper and the README from the summaries. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TopLevelSpec } from "vega-lite";
import { renderPng } from "../../../reports/render/png.ts";
import { renderSpec } from "../../../reports/render/svg.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/index.ts";
import { root } from "../project.ts";
import { HIT_SHARE, listBudgetCells } from "./budget-cells.ts";
import { agreementSpec, lineSpec, panelsSpec } from "./charts.ts";
import {
  CHEAP_UC,
  COSTLY_UC,
  type CurveSite,
  LATENCY_LIMITS_S,
  LOAD_LABELS,
  LOAD_STUDIES,
  USUAL_UC,
} from "./definitions/curves.ts";
import { filterGain } from "./standings.ts";
import type { Results } from "./summary.ts";
import { TOPICS } from "./topics/index.ts";

/** Sharp at twice the width at which the pages show a figure. */
const PNG_SCALE = 2;

/** Each curve's name, and its index in the protocols' palette. */
const CURVES = {
  "mqtt-sn": ["MQTT-SN", 3],
  "mqtt-sn-tsch": ["MQTT-SN on TSCH", 0],
  flood: ["Resonance's flood", 1],
  unicast: ["Gossip by unicast", 2],
} as const;

function latencySpec(results: Results, site: CurveSite): TopLevelSpec {
  const points = Object.entries(CURVES).flatMap(([protocol, [series]]) =>
    results[`${site}-latency`].best
      .filter((point) => point.protocol === protocol && point.priceUc === USUAL_UC)
      .map(({ limitS, days }) => {
        const [y, low, high] = [days.mean, days.low, days.high].map((figure) => figure / DAYS_PER_YEAR);
        return { series, x: limitS, y, low, high };
      }),
  );
  return lineSpec({
    x: { title: "Limit on the p90 latency, s", values: LATENCY_LIMITS_S, format: "d" },
    y: { title: "Years until the first battery is empty", values: [0, 0.5, 1, 1.5, 2, 2.5, 3], format: "~g" },
    yScale: "linear",
    legend: "",
    colours: Object.values(CURVES).map(([, colour]) => colour),
    baseline: 0,
    points,
  });
}

function filteringSpec(results: Results): TopLevelSpec {
  const periodsS = [...new Set(results.filtering.points.map(({ everyS }) => everyS))];
  const points = LOAD_STUDIES.flatMap((load) =>
    periodsS.map((x) => {
      const [low, y, high] = [CHEAP_UC, USUAL_UC, COSTLY_UC].map(
        (priceUc) => filterGain(results, load, x, priceUc).mean,
      );
      return { series: LOAD_LABELS[load], x, y, low, high };
    }),
  );
  return lineSpec({
    x: { title: "Time between samples, s", values: periodsS, format: "~g" },
    y: { title: "Lifetime, deadband ÷ every sample", values: [1, 1.5, 2, 3, 5, 10, 15], format: "~g" },
    yScale: "log",
    legend: "",
    baseline: 1,
    points,
  });
}

const SOURCE_LABELS = { site: "sites", curve: "latency curves", prediction: "predicted beforehand" };

function budgetSpec(results: Results): TopLevelSpec {
  const values = [100, 200, 500, 1000, 2000];
  return agreementSpec({
    x: { title: "Simulated lifetime, days", values, format: ",d" },
    y: { title: "Lifetime by the budget, days", values, format: ",d" },
    tolerance: HIT_SHARE,
    points: listBudgetCells(results).map(({ source, simulatedDays, budgetDays }) => ({
      series: SOURCE_LABELS[source],
      x: simulatedDays,
      y: budgetDays,
    })),
  });
}

/** Rewrites docs/figures. */
export async function writeFigures(results: Results): Promise<void> {
  const specs = {
    budget: budgetSpec(results),
    latency: panelsSpec({
      "Readings go to the gateway": latencySpec(results, "deep"),
      "Neighbours share their readings": latencySpec(results, "neighbours"),
    }),
    filtering: filteringSpec(results),
  };
  const ofTopics = TOPICS.flatMap(({ write }) => Object.entries(write(results).figures ?? {}));
  for (const [name, spec] of [...Object.entries(specs), ...ofTopics])
    writeFileSync(join(root, `docs/figures/${name}.png`), await renderPng(await renderSpec(spec), PNG_SCALE));
}
