/** Renders an answer as HTML sections. */

import { folded, type Html, html, keepUnitsTogether, line, renderBulletList } from "../page/html.ts";
import { sequenceHtml } from "../sequence/html.ts";
import {
  type Answer,
  type Cell,
  type Column,
  type Measured,
  orderedTables,
  type Row,
  type Section,
  type Table,
} from "./answer.ts";
import { cellText, formatMeasured } from "./cell-text.ts";
import { describedRows, isPrecise, withKeyColumns } from "./short-form.ts";

/** The top of a page: the main table, the conclusion and the method. */
export function answerHtml({ tables, headline, method, warnings, validation }: Answer): Html {
  const [main] = orderedTables({ tables });
  const hasWords = headline.length + warnings.length > 0 || method !== "" || validation !== undefined;
  return html`<section class="answer" aria-labelledby="verdict"><h2 id="verdict">Result</h2>
${main === undefined ? "" : tableHtml(main)}
<div class="verdict"${hasWords ? "" : html` hidden`}><p class="headline">${keepUnitsTogether(headline.join(" "))}</p>
<p class="confidence">${keepUnitsTogether(method)}</p>${renderBulletList(warnings.map((warning) => `Warning: ${warning}`))}${validationHtml(validation)}</div>
</section>`;
}

/** The line that closes a page's result. */
function validationHtml(validation: Answer["validation"]): Html {
  return validation === undefined ? html`` : html`<p class="confidence validation">${validation}</p>`;
}

/** The other tables and sections; details are folded. */
export function answerDetailsHtml({ tables, sections }: Answer): Html {
  const part = (title: string, body: Html, isDetail?: true) =>
    isDetail ? folded(title, body) : html`${title === "" ? "" : html`<h2>${title}</h2>`}${body}`;
  const parts = [
    ...orderedTables({ tables })
      .slice(1)
      .map((table) => ({
        ...table,
        markup: part(table.caption, tableHtml({ ...table, caption: "" }), table.isDetail),
      })),
    ...sections.map((section) => ({ ...section, markup: part(section.title, sectionHtml(section), section.isDetail) })),
  ].toSorted((a, b) => Number(a.isDetail ?? false) - Number(b.isDetail ?? false));
  return parts.length === 0 ? html`` : html`<section class="answer">${parts.map(({ markup }) => markup)}</section>`;
}

/** A section without its title. */
export function sectionHtml({ lines, isPreformatted, diagram }: Section): Html {
  if (diagram) return sequenceHtml(diagram);
  return isPreformatted ? html`<pre>${lines.join("\n")}</pre>` : renderBulletList(lines);
}

/** Palette positions by row ID. */
export type RowColours = ReadonlyMap<Row["id"], number>;

/** A table folded under its caption. */
export function foldedTable(table: Table): Html {
  return folded(table.caption || "Further results", tableHtml({ ...table, caption: "" }));
}

/** A table with each interval below its value. On a phone, each row of a summary becomes a block. */
export function tableHtml(table: Table, colours?: RowColours): Html {
  const { id, caption, labelTitle = "", columns, groups, notes, isSummary, keyTitles = [""] } = withKeyColumns(table);
  const head = columns.map(
    ({ title, unit, isText }) =>
      html`<th scope="col"${isText ? html` class="text"` : ""}>${title}${unit === "" ? "" : html`<small>${unit}</small>`}</th>`,
  );
  const described = new Set(describedRows({ groups }));
  const bodies = groups.map(({ heading, rows }) => {
    const top =
      heading === ""
        ? ""
        : html`<tr class="group"><th scope="rowgroup" colspan="${String(columns.length + 1)}">${heading}</th></tr>`;
    const lines = rows.map((row) => {
      const { id: rowId, label, cells, isRatio, description } = row;
      const main = html`<tr${isRatio ? html` class="ratio"` : ""}><th scope="row">${labelHtml(label, keyTitles[0] === "" ? colours?.get(rowId) : undefined)}</th>${cells.map((cell, i) => cellHtml(cell, columns[i], table, isSupported(row, i)))}</tr>\n`;
      if (!described.has(row)) return main;
      const indent = keyTitles.slice(0, keyTitles.indexOf("")).map(() => html`<td></td>`);
      return html`${main}<tr class="description">${indent}<td colspan="${String(columns.length + 1 - indent.length)}">${description!}</td></tr>\n`;
    });
    return html`<tbody>${top}${lines}</tbody>`;
  });
  return html`<div class="scroll estimates${isSummary ? " arms" : ""}" tabindex="0" role="region" aria-label="${caption === "" ? id : caption}"><table data-table="${id}">${caption === "" ? "" : html`<caption>${caption}</caption>`}
<thead><tr>${labelTitle === "" ? html`<td></td>` : html`<th scope="col">${labelTitle}</th>`}${head}</tr></thead>${bodies}</table></div>
${notes.length === 0 ? "" : html`<p class="table-notes">${keepUnitsTogether(notes.join(" "))}</p>`}`;
}

function labelHtml(label: string, colour: number | undefined): Html {
  if (colour === undefined) return html`${label}`;
  return html`<span class="name"><span class="swatch c${String(colour)}"></span><bdi>${line(label)}</bdi></span>`;
}

const excludesOne = ({ low = 1, high = 1 }: Measured): boolean => low > 1 || high < 1;

/** Whether a cell states a difference that the seeds support. */
function isSupported({ cells, isRatio, supported = [] }: Row, at: number): boolean {
  const cell = cells[at];
  if (cell === null || typeof cell === "string") return supported.includes(at);
  return isRatio === true && cell.objection === undefined && excludesOne(cell);
}

function cellHtml(cell: Cell, column: Column | undefined, table: Table, isBold: boolean): Html {
  const name = table.isSummary ? html` data-title="${[column?.title, column?.unit].filter(Boolean).join(", ")}"` : "";
  const title = html`${name}${isBold ? html` data-supported` : ""}`;
  if (column?.isText) return html`<td class="text"${title}>${keepUnitsTogether(cellText(cell, "none"))}</td>`;
  if (cell === null || typeof cell === "string")
    return html`<td${title}>${keepUnitsTogether(cellText(cell, "none"))}</td>`;
  const { value, low, high } = formatMeasured(cell, isPrecise(table, column));
  const { before, ratio } = cell;
  const former = before === undefined ? value : cellText(before, "none", isPrecise(table, column));
  // A change that the rounding hides is left to the ratio.
  const isSame = former === value || former === cellText(cell, "none", isPrecise(table, column));
  const was = isSame ? "" : html`<span class="before">${former} → </span>`;
  return html`<td${title}>${was}${value}${low === undefined || low === high ? "" : html`<small>[${low}, ${high!}]</small>`}${ratio ? changeHtml(ratio) : ""}</td>`;
}

function changeHtml(ratio: Measured): Html {
  const { value, low, high } = formatMeasured(ratio);
  const factor = html`<span${excludesOne(ratio) ? html` data-supported` : ""}>${value}</span>`;
  return html`<small class="change">${factor}${low === undefined ? "" : ` [${low}, ${high!}]`}</small>`;
}
