/** What took the frames that did not arrive. */
import type { RunResult } from "../../src/experiment/result.ts";
import type { RunTables } from "../../src/experiment/tables/description.ts";
import { count } from "../number.ts";
import type { Chart } from "./chart.ts";
import { joinSentences } from "./prose.ts";
import { stackedBarChart } from "./stacked-bars.ts";
import { COLOUR_RANGE } from "./theme.ts";
import { orZero } from "./values.ts";

/** Maximum number of bar segments; the rarest causes are combined. */
const CAUSES_MAX = 8;
const OTHERS = "others";

/** Charts lost frames by cause, one bar per protocol. */
export function lossesChart(result: RunResult, { losses }: RunTables): Chart | undefined {
  const totals = new Map<string, number>();
  const frames = new Map<string, number>();
  losses.cause.forEach((cause, row) => {
    const lost = orZero(losses.frames[row]);
    totals.set(cause, orZero(totals.get(cause)) + lost);
    const key = JSON.stringify([losses.protocol[row], cause]);
    frames.set(key, orZero(frames.get(key)) + lost);
  });
  const causes = [...totals].filter(([, lost]) => lost > 0).sort(([, a], [, b]) => b - a);
  if (causes.length === 0) return undefined;
  const own = causes.slice(0, causes.length > CAUSES_MAX ? CAUSES_MAX - 1 : CAUSES_MAX).map(([cause]) => cause);
  const rest = causes.slice(own.length).map(([cause]) => cause);
  const bars = Object.keys(result.protocols).map((protocol) => {
    const lost = (cause: string) => orZero(frames.get(JSON.stringify([protocol, cause])));
    const others = rest.reduce((sum, cause) => sum + lost(cause), 0);
    return { protocol, values: [...own.map(lost), ...(rest.length > 0 ? [others] : [])] };
  });
  return stackedBarChart(bars, {
    id: "losses",
    title: "Why frames get lost",
    partTitle: "cause",
    parts: [...own.map((cause) => cause.replaceAll("-", " ")), ...(rest.length > 0 ? [OTHERS] : [])],
    range: COLOUR_RANGE.parts,
    valueTitle: "frames lost",
    unit: "",
    description: joinSentences(
      "Frames that did not arrive, by what took them. Many are sent again: a lost frame is not yet a lost message.",
      rest.length > 0 ? `The ${count(rest.length)} rarest causes are drawn together.` : "",
    ),
  });
}
