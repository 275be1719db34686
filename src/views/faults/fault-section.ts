/** HTML section on the impact of injected faults. */

import { type Html, html, keepUnitsTogether, line, renderBulletList } from "../../../reports/page/html.ts";
import type { FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import { buildFaultTable, type FaultTable } from "./fault-table.ts";
import { faultNotes, relaySentences } from "./fault-text.ts";

/** Renders the section; empty if there are no results. */
export function faultsSection(report: FaultImpactReport | undefined): Html {
  if (report === undefined) return html``;
  const faultRows = buildFaultTable(report);
  const relays = relaySentences(report);
  if (faultRows.rows.length === 0 && relays.length === 0) return html``;
  return html`<section aria-labelledby="breaks"><h2 id="breaks">If something breaks</h2>
${faultRows.rows.length === 0 ? "" : table(faultRows)}
${renderBulletList([...relays, ...faultNotes(report)])}
</section>`;
}

function table({ titles, rows }: FaultTable): Html {
  const caption = "What each protocol makes of common faults.";
  const heads = titles.map((title) => html`<th role="columnheader" scope="col">${title}</th>`);
  const lines = rows.map(({ fault, protocol, cells }) => {
    const own = cells.map(
      (cell, i) => html`<td role="cell" data-title="${titles[i]!}">${keepUnitsTogether(cell)}</td>`,
    );
    return html`<tr role="row"><th role="rowheader" scope="row"><bdi>${line(protocol)}</bdi>, if ${keepUnitsTogether(fault)}</th>${own}</tr>`;
  });
  return html`<div class="scroll arms" tabindex="0" role="region" aria-label="${caption}"><table role="table">
<caption><span>${caption}</span></caption>
<thead role="rowgroup"><tr role="row"><td></td>${heads}</tr></thead>
<tbody role="rowgroup">${lines}</tbody></table></div>`;
}
