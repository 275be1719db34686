/** Plot of measured against simulated delivery, before and after calibration. */
import type { TopLevelSpec } from "vega-lite";
import { HELD_BACK } from "./answer.ts";
import type { CalibrationCheck } from "./held-back.ts";

const PANEL_PX = 260;
/** Links that agree within 2 points share a circle, so the plot's size does not grow with the network. */
const percentOf = (ratio: number): number => 2 * Math.round(50 * ratio);

/** One row of panels per check. Perfect predictions lie on the diagonal. */
export function calibrationChart(checks: readonly CalibrationCheck[]): TopLevelSpec {
  const axis = (field: string) =>
    ({ field, type: "quantitative", title: `${field} delivery (%)`, scale: { domainMin: 0, domainMax: 100 } }) as const;
  const encoding = { x: axis("measured"), y: axis("simulated") };
  const diagonal = [0, 100].map((value) => ({ measured: value, simulated: value }));
  const panel = (check: CalibrationCheck, stage: "before" | "after") => {
    const pairs = check.points.map((point) => ({
      measured: percentOf(point.measured),
      simulated: percentOf(point[stage]),
    }));
    const groups = Map.groupBy(pairs, ({ measured, simulated }) => `${measured} ${simulated}`);
    const values = Array.from(groups.values(), (group) => ({ ...group[0], links: group.length }));
    const size = { field: "links", type: "quantitative", scale: { type: "log", rangeMin: 20, rangeMax: 400 } } as const;
    return {
      title: {
        text: `Error ${stage} calibration: ${check[stage].errorPoints.toFixed(1)} points`,
        subtitle: `Held back: ${HELD_BACK[check.split]}`,
        offset: 14,
      },
      width: PANEL_PX,
      height: PANEL_PX,
      layer: [
        { data: { values: diagonal }, mark: { type: "line", color: "grey", strokeWidth: 1 } as const, encoding },
        { data: { values }, mark: { type: "circle", opacity: 0.5 } as const, encoding: { ...encoding, size } },
      ],
    };
  };
  return { vconcat: checks.map((check) => ({ hconcat: [panel(check, "before"), panel(check, "after")] })) };
}
