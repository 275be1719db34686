/** Lists of protocols on run and sweep pages. */
import { folded, type Html, html, line } from "../../../reports/page/html.ts";
import { glossaryEntries, namingRadio } from "../../../reports/protocol-names.ts";
import { missStatistics } from "../../study/missed-alarms.ts";
import type { Arm } from "../../study/study.ts";
import { namingEntry } from "./arm-names.ts";
import type { ArmSummary } from "./arm-summary.ts";
import { missedLabel } from "./metric-text.ts";
import type { PrimaryMetric } from "./primary-metric.ts";

/** Most protocols and settings listed with missed alarms. */
const MISSED_MAX = 50;

/** Renders a folded glossary of the known protocol kinds. */
export function glossary(arms: readonly Arm[], radio: string | undefined): Html {
  const entries = [...Map.groupBy(arms, ({ protocol }) => protocol).values()].flatMap((own) => {
    const kinds = own.flatMap(({ kind, of }) => [kind, of ?? []].flat());
    return glossaryEntries(kinds, namingRadio(own.map(namingEntry), radio));
  });
  const meanings = new Map(entries.map(({ name, meaning }) => [name, meaning]));
  const terms = [...meanings].map(([name, meaning]) => html`<dt>${name}</dt><dd>${meaning}</dd>`);
  return terms.length === 0 ? html`` : folded("Protocols", html`<dl class="glossary">${terms}</dl>`);
}

/** The best settings that missed alarms. The page's simulator adds a button to each, which animates such a run. */
export function missedAlarmList(
  groups: readonly { readonly label: string; readonly best: readonly ArmSummary[] }[],
  { events }: PrimaryMetric,
): Html {
  const items = groups.flatMap(({ best, label: factors }) =>
    best
      // Only the simulated setting has runs to animate.
      .map((summary) => ({ ...summary, missed: missStatistics(summary.arm) }))
      .filter(({ missed }) => (missed?.missed ?? 0) > 0)
      .map(({ arm, named, settings, missed }) => {
        const name = [named.name, settings, factors].filter((part) => part !== "").join(", ");
        return html`<li data-arm="${arm.id}"><bdi>${line(name)}</bdi>: <span data-column="missed">${missedLabel(missed)}</span></li>`;
      }),
  );
  if (items.length === 0 || events === "questions") return html``;
  return html`<h3 id="missed">Runs with missed alarms</h3><ul>${items.slice(0, MISSED_MAX)}</ul>`;
}
