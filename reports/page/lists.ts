/** Lists of sentences, and what protocols are. */
import { glossaryEntries } from "../protocols/names.ts";
import { renderBulletList, type Html, html } from "./html.ts";

/** Renders a list under a heading; empty if there are no items. */
export function renderTitledList(title: string, list: readonly string[]): Html {
  if (list.length === 0) return html``;
  return html`<h3>${title}</h3>${renderBulletList(list)}`;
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
