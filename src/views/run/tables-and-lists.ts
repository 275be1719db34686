/** HTML tables and lists of protocols and their metrics. */
import type { Html } from "../../../reports/page/html.ts";
import { html, keepUnitsTogether, line, renderBulletList } from "../../../reports/page/html.ts";
import { glossaryEntries, matchesScenarioName } from "../../../reports/protocol-names.ts";
import type { ArmSummary } from "../protocols/arm-summary.ts";
import type { TableColumn } from "../protocols/columns.ts";

interface ProtocolTable {
  readonly caption: string;
  readonly rows: readonly ArmSummary[];
  readonly columns: readonly TableColumn[];
  /** Rows that are emphasised. */
  readonly emphasised: ReadonlySet<ArmSummary>;
}

/**
 * Renders a table with one row per protocol. On phones each row becomes a block, so cells carry their titles; ARIA roles keep it a table
 * for screen readers.
 */
export function protocolTable({ caption: baseCaption, rows, columns, emphasised }: ProtocolTable): Html {
  const showsScenarioNames = rows.some(({ label, named }) => !matchesScenarioName(label, named));
  const caption = showsScenarioNames
    ? `${baseCaption} Names in small print refer to the scenario, which lists their settings.`
    : baseCaption;
  const textClass = (column: TableColumn) => (column.isText ? html` class="settings"` : "");
  const lines = rows.map((one) => {
    const { arm, named, label } = one;
    const cells = columns.map(
      (column) =>
        html`<td role="cell"${textClass(column)}${column.id === undefined ? "" : html` data-column="${column.id}"`} data-title="${column.title}">${keepUnitsTogether(column.cell(one))}</td>`,
    );
    return html`<tr role="row" data-arm="${arm.id}"${emphasised.has(one) ? html` class="best"` : ""}><th role="rowheader" scope="row"><span class="name"><span class="swatch c${String(named.colour)}"></span><span><bdi>${line(label)}</bdi>${showsScenarioNames ? html`<small>${line(named.protocol)}</small>` : ""}</span></span></th>${cells}</tr>`;
  });
  return html`<div class="scroll arms" tabindex="0" role="region" aria-label="${caption}"><table role="table">
<caption><span>${caption}</span></caption>
<thead role="rowgroup"><tr role="row"><td></td>${columns.map((column) => html`<th role="columnheader" scope="col"${textClass(column)}>${column.title}</th>`)}</tr></thead>
<tbody role="rowgroup">${lines}</tbody></table></div>`;
}

/**
 * Renders a list as its own section; empty if there are no items.
 * @param id unique on the page
 */
export function listSection(id: string, title: string, list: readonly string[]): Html {
  if (list.length === 0) return html``;
  return html`<section aria-labelledby="${id}"><h2 id="${id}">${title}</h2>
${renderBulletList(list)}
</section>`;
}

/** Renders a glossary of the known protocol kinds. */
export function glossary(kinds: readonly string[]): Html {
  const terms = glossaryEntries(kinds).map(({ name, meaning }) => html`<dt>${name}</dt><dd>${meaning}</dd>`);
  return terms.length === 0 ? html`` : html`<dl class="glossary">${terms}</dl>`;
}
