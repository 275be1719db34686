/** Draws the figures of the paper and the README from the summaries. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TopLevelSpec } from "vega-lite";
import { renderPng } from "../../../reports/render/png.ts";
import { renderSpec } from "../../../reports/render/svg.ts";
import { DAYS_PER_YEAR } from "../../study/conclusion/index.ts";
import { root } from "../project.ts";
import { barSpec, COLOURS, forestSpec } from "./charts.ts";
import { CONDITIONS, type Condition, entrantsAt, listHeadlines, nameOf } from "./headlines.ts";
import { meanValue } from "./standings.ts";
import type { Results } from "./summary.ts";
import { isFragile } from "./tables.ts";
import { TOPICS } from "./topics/index.ts";

/** Sharp at twice the width at which the pages show a figure. */
const PNG_SCALE = 2;

function winnersSpec(results: Results): TopLevelSpec {
  const { tree, fullStack, subscribers, moving } = listHeadlines(results);
  const rows = [...tree, ...fullStack, ...subscribers, ...moving].map((one) => ({
    ...one.ratio,
    label: `${CONDITIONS[one.condition]}, ${nameOf(one.condition, one.own.protocol)}${isFragile(one) ? " *" : one.variations.length === 0 ? " (not varied)" : ""}`,
    colour: COLOURS[one.winner === "own" ? "resonance" : one.winner === "rival" ? "rival" : "other"],
  }));
  return forestSpec(["Lifetime, Resonance ÷ the better of MQTT and MQTT-SN"], rows);
}

/** @param labels by protocol */
function lifetimeSpec(
  results: Results,
  condition: Condition,
  labels: { readonly [protocol: string]: string },
): TopLevelSpec {
  const entrants = entrantsAt(results, condition);
  const rows = Object.entries(labels).map(([protocol, label]) => ({
    label,
    value: meanValue(entrants[protocol]) / DAYS_PER_YEAR,
    colour: COLOURS[["resonance", "tree"].includes(protocol) ? "resonance" : "rival"],
  }));
  return barSpec("Years until the first battery is empty", rows);
}

/** Rewrites docs/figures. */
export async function writeFigures(results: Results): Promise<void> {
  const deadbands = { mqtt: "MQTT, deadband", "mqtt-sn": "MQTT-SN, deadband" };
  const specs = {
    winners: winnersSpec(results),
    filtering: lifetimeSpec(results, "mains/hall", {
      "mqtt-periodic": "MQTT, every sample",
      "mqtt-sn-periodic": "MQTT-SN, every sample",
      ...deadbands,
      tree: "Resonance, filter only",
    }),
    "one-sink": lifetimeSpec(results, "battery/50", { ...deadbands, resonance: "Resonance, all five parts" }),
  };
  const ofTopics = TOPICS.flatMap(({ write }) => Object.entries(write(results).figures ?? {}));
  for (const [name, spec] of [...Object.entries(specs), ...ofTopics])
    writeFileSync(join(root, `docs/figures/${name}.png`), await renderPng(await renderSpec(spec), PNG_SCALE));
}
