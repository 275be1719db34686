/** HTML templates with automatic escaping. */
import { BEFORE_UNIT, printable } from "../terminal-text.ts";

/** Trusted markup, inserted without escaping. */
export class Html {
  readonly markup: string;
  /** @param markup literal or already escaped */
  constructor(markup: string) {
    this.markup = markup;
  }
}

type Part = Html | string | readonly Html[];

/** Template tag for markup. Interpolated strings are escaped for both elements and quoted attributes. */
export function html(strings: TemplateStringsArray, ...parts: readonly Part[]): Html {
  return new Html(strings.reduce((markup, literal, i) => markup + toMarkup(parts[i - 1]) + literal));
}

function toMarkup(part: Part): string {
  if (typeof part === "string") return escapeHtml(part);
  return part instanceof Html ? part.markup : part.map(({ markup }) => markup).join("");
}

const ENTITIES: { readonly [character: string]: string } = {
  "&": "&amp;",
  "<": "&lt;",
  ">": "&gt;",
  '"': "&quot;",
  "'": "&#39;",
};

/** Escapes text for elements and quoted attributes, and isolates text that contains bidirectional controls. */
export function escapeHtml(text: string): string {
  const safe = replaceControlCharacters(text).replace(/[&<>"']/g, (character) => ENTITIES[character]);
  return BIDI_CONTROLS.test(safe) ? `\u2068${safe.replace(new RegExp(BIDI_CONTROLS, "gu"), "")}\u2069` : safe;
}

const BIDI_CONTROLS = /[\u202a-\u202e\u2066-\u2069\u200e\u200f\u061c]/u;

/** Keeps line breaks; other control characters become spaces, and lone surrogates U+FFFD. */
function replaceControlCharacters(text: string): string {
  return text
    .split(/\r?\n/)
    .map((line) => line.replace(/\p{Cc}/gu, " "))
    .join("\n")
    .toWellFormed();
}

/** Renders prose in which `backticked` spans become code. */
export function renderInlineCode(text: string): Html {
  const parts = text.trim().split(/`([^`\n]+)`/);
  return html`${parts.map((part, i) => (i % 2 === 0 ? html`${part}` : html`<code>${part}</code>`))}`;
}

/** Reduces text to one printable line, for tables and titles. */
export function line(text: string): string {
  return printable(text);
}

/** Puts a no-break space between each number and its unit. */
export function keepUnitsTogether(sentence: string): string {
  return sentence.replace(BEFORE_UNIT, "\u00a0");
}

/** Renders sentences as a list; empty if there are none. */
export function renderBulletList(sentences: readonly string[]): Html {
  const items = sentences.map((sentence) => html`<li>${keepUnitsTogether(sentence)}</li>`);
  return items.length === 0 ? html`` : html`<ul>${items}</ul>`;
}

/** Serialises a value as JSON that is safe inside a script element. */
export function embeddedJson(value: unknown): Html {
  const json = JSON.stringify(value) ?? "null";
  const safe = json.replace(/[<>&\u2028\u2029]/g, (c) => `\\u${c.charCodeAt(0).toString(16).padStart(4, "0")}`);
  return new Html(safe.toWellFormed());
}

/**
 * Renders the start of every page, up to its title.
 * @param policy the content security policy
 */
export function pageStart(policy: string): Html {
  return html`<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${new Html(policy)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">`;
}

/** Folds markup under a title; empty if the markup is. */
export function folded(title: string, body: Html): Html {
  return body.markup.trim() === "" ? html`` : html`<details><summary>${title}</summary>${body}</details>`;
}
