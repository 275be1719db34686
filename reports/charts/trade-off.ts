/** A run's main chart: each protocol's cost against its missed events. */
import { LIFE_TOLD_MAX } from "../../src/verdict/need.ts";
import { answeredWords, capital, longerWords, missedShortly, shelfLifeWords } from "../protocols/words.ts";
import type { RunAnswer } from "../verdict/run.ts";
import type { Chart } from "./chart.ts";
import { sentences } from "./prose.ts";
import { rowsSpec } from "./protocol-rows.ts";
import { rounded } from "./values.ts";

/** Charts lifetime (bytes if no radio uses energy; tokens/s for language models) with missed alarms, one row per protocol. */
export function tradeOffChart({ rows: told, unable, gauge }: RunAnswer): Chart | undefined {
  const isLife = gauge.kind === "life";
  const rows = told.flatMap((summary) => {
    if (summary.cost === undefined) return [];
    const years = summary.cost.median;
    const cost = rounded((isLife ? Math.min(years, LIFE_TOLD_MAX) : years) * gauge.perBase)!;
    return [
      {
        protocol: summary.named.name,
        colour: String(summary.named.colour),
        cost,
        low: cost,
        high: cost,
        shownCost: gauge.show(years),
        shownMissed:
          gauge.events === "questions" ? `${answeredWords(summary.missed)} right` : missedShortly(summary.missed),
        isFit: !unable.has(summary),
      },
    ];
  });
  if (rows.length === 0) return undefined;
  const isSpeed = gauge.kind === "speed";
  const beside = gauge.events === "questions" ? "questions answered rightly" : "missed alarms";
  const title = `${capital(gauge.name)}${isSpeed ? "" : ` and ${beside}`}`;
  return {
    id: "trade-off",
    title,
    description: sentences(
      longerWords(gauge),
      rows.some(({ isFit }) => !isFit) && !isSpeed
        ? `Pale: too many ${gauge.events} are missed, or too few messages arrive.`
        : "",
      shelfLifeWords(told),
    ),
    spec: rowsSpec({
      title,
      rows,
      costTitle: gauge.title,
      params: [],
      transform: [],
      tooltip: [
        { field: "protocol", type: "nominal", title: "protocol" },
        { field: "shownCost", type: "nominal", title: gauge.name },
        ...(isSpeed ? [] : [{ field: "shownMissed", type: "nominal", title: gauge.events }]),
      ],
    }),
    signals: {},
    isWide: true,
  };
}
