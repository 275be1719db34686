/** The layout of run and sweep pages: Answer, Table, Why, Explore and Method. */

import { type Answer, orderedTables, type Section } from "../answer/answer.ts";
import { foldedTable, type RowColours, sectionHtml, tableHtml } from "../answer/html.ts";
import { simulatorSection } from "./embedded-simulator.ts";
import { folded, type Html, html, keepUnitsTogether, renderBulletList } from "./html.ts";
import { type PageContent, renderInteractivePage } from "./page-template.ts";

/** An answer, and the markup that a page adds to each of its parts. */
export interface ReportContent extends Omit<PageContent, "main"> {
  readonly answer: Answer;
  /** A recommendation's reasons, below the conclusion. */
  readonly reasons?: Html | undefined;
  /** The one chart beside the conclusion. */
  readonly chart: Html | undefined;
  readonly colours: RowColours;
  readonly tables: Html;
  readonly why: Html;
  readonly explore: Html;
  /** Folded parts. */
  readonly method: Html;
}

/** The sections of an answer that explain its result. */
const WHY_SECTIONS = new Set(["causes", "energy", "batteries"]);

/** Renders a complete page; empty parts are left out. */
export function renderReport(content: ReportContent): string {
  const { answer, colours, simulator } = content;
  const [summary, ...others] = orderedTables(answer).filter(({ followsHeadline }) => !followsHeadline);
  const sections = Object.groupBy(answer.sections, ({ id, isDetail }) =>
    id === "limits" ? "answer" : WHY_SECTIONS.has(id) ? "why" : isDetail ? "method" : "table",
  );
  const table = html`${summary === undefined ? "" : tableHtml(summary, colours)}
${others.map(foldedTable)}${content.tables}${(sections.table ?? []).map(openSection)}`;
  const why = html`${renderBulletList([...(answer.reason ?? []), ...(sections.why ?? []).flatMap(({ lines }) => lines)])}${content.why}`;
  const statistics = [answer.method, answer.footer && answer.validation].flatMap((text) => text || []);
  const method = html`${folded("Intervals and model error", renderBulletList(statistics))}
${(sections.method ?? []).map((one) => folded(one.title, sectionHtml(one)))}${content.method}`;
  return renderInteractivePage({
    ...content,
    main: html`${answerPart(content, sections.answer ?? [])}
${part("table", "Table", table)}
${part("why", "Why", why)}
${part("explore", "Explore", html`${simulatorSection(simulator)}${content.explore}`, "rest")}
${part("method", "Method", method, "rest")}`,
  });
}

/** @param notes the sections that qualify the headline */
function answerPart({ answer, reasons, chart }: ReportContent, notes: readonly Section[]): Html {
  const { question, headline, warnings, footer = answer.validation } = answer;
  const tables = answer.tables.filter(({ followsHeadline }) => followsHeadline).map((table) => tableHtml(table));
  const [first = "", ...more] = headline.map(keepUnitsTogether);
  return html`<section class="verdict lead${chart === undefined ? "" : " split"}" aria-labelledby="verdict"><div><h2 id="verdict">Answer</h2>
${question === undefined ? "" : html`<p class="question">${keepUnitsTogether(question)}</p>`}
<p class="headline">${first}${more.length === 0 ? "" : html` <span>${more.join(" ")}</span>`}</p>${notes.map((one) => html`<div class="limits">${sectionHtml(one)}</div>`)}${tables}</div>
${chart === undefined ? "" : html`<div class="lead-chart">${chart}</div>`}
<div>${warnings.length === 0 ? "" : html`<div class="warnings">${renderBulletList(warnings.map((one) => `Warning: ${one}`))}</div>`}
${footer === undefined ? "" : html`<p class="confidence validation">${keepUnitsTogether(footer)}</p>`}</div>
${reasons === undefined ? "" : html`<div class="reasons">${reasons}</div>`}</section>`;
}

/** @param kind "rest" is printed only on request */
function part(id: string, title: string, body: Html, kind: "rest" | "" = ""): Html {
  if (body.markup.trim() === "") return html``;
  return html`<section class="part ${kind}" aria-labelledby="${id}"><h2 id="${id}">${title}</h2>
${body}</section>`;
}

function openSection(section: Section): Html {
  return html`${section.title === "" ? "" : html`<h3>${section.title}</h3>`}${sectionHtml(section)}`;
}
