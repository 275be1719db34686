/** How nodes come into step: Kuramoto's order parameter over time. */
import type { RunResult } from "../../src/experiment/result.ts";
import type { RunTables } from "../../src/experiment/tables/description.ts";
import type { Chart } from "./chart.ts";
import { type Line, timeSeriesChart } from "./lines.ts";
import { roundSignificant, groupRowIndices, chooseTimeUnit } from "./values.ts";

/** Charts the Kuramoto order parameter over time, one line per phase-locking protocol. */
export function coherenceChart(result: RunResult, { coherence }: RunTables): Chart | undefined {
  const rows = groupRowIndices(coherence.protocol);
  const protocols = Object.keys(result.protocols);
  const keeping = protocols.filter((protocol) => rows.has(protocol));
  if (keeping.length === 0) return undefined;
  const time = chooseTimeUnit(result.durationS);
  const lines = keeping.map(
    (protocol): Line => ({
      protocol,
      t: rows.get(protocol)!.map((row) => coherence.atS[row]! / time.seconds),
      value: rows.get(protocol)!.map((row) => roundSignificant(coherence.orderParameter[row])),
    }),
  );
  return timeSeriesChart(lines, {
    id: "coherence",
    title: "Keeping step: order parameter",
    description:
      "How well nodes keep step: at 1, all wake together; at 0, each at a time of its own. Time is stretched at the begin, since nodes find their step quickly.",
    valueTitle: "order parameter r",
    unit: "",
    time,
    protocols: result.protocols,
    interpolate: "linear",
    domain: [0, 1],
    isTimeLogarithmic: true,
    format: ".4~f",
  });
}
