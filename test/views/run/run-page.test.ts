/**
 * The HTML report of a run. `samplePage(overrides)` renders a synthetic run of three protocols (`pageResult`), with placeholder
 * pictures for its charts (`pageCharts`). A digest is a hash of a run's events.
 */

import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { uncodedDiagnostics } from "../../../models/base/diagnostics/diagnostic.ts";
import { embeddedJson, escapeHtml, html, keepUnitsTogether } from "../../../reports/page/html.ts";
import { PAGE_SCRIPTS } from "../../../reports/page/scripts.ts";
import { STYLE } from "../../../reports/page/style.ts";
import { runAnswer } from "../../../src/features/answer/answer.ts";
import { pageCharts, pageResult, provenance, samplePage, whyIds } from "../../reports/page/sample-page.ts";
import { textsOf } from "../../support/diagnostics.ts";

const page = samplePage();
const pageWithoutCharts = samplePage({ charts: [] });

/** The page without its scripts. */
const markupOf = (text: string) => text.replace(/<script[\s\S]*?<\/script>/g, "");

describe("the page of a run", () => {
  it("contains the headline, digests, assumptions, warnings, provenance and captions", () => {
    const [headline] = runAnswer(pageResult).headline;
    expect(markupOf(page)).toContain(escapeHtml(keepUnitsTogether(headline)));
    for (const { digest } of Object.values(pageResult.protocols)) expect(page).toContain(digest);
    for (const assumption of pageResult.assumptions) expect(page).toContain(escapeHtml(keepUnitsTogether(assumption)));
    for (const warning of textsOf(pageResult)) expect(page).toContain(escapeHtml(keepUnitsTogether(warning)));
    expect(markupOf(page).replace(/<[^>]*>/g, "")).toContain(`npx ${provenance.command}`);
    expect(page).toContain(provenance.resolved);
    expect(page).toContain(provenance.files[0]!.sha256);
    for (const { chart } of pageCharts)
      expect(markupOf(page)).toContain(escapeHtml(keepUnitsTogether(chart.description)));
  });

  it("has its parts in order, the summary in brief and in full, and every other table and chart once", () => {
    const markup = markupOf(samplePage({ answerSvg: "<svg></svg>", simulator: "None." }));
    const all = (pattern: RegExp) => [...markup.matchAll(pattern)].map(([, id]) => id);
    expect(all(/<h2 id="(\w+)"/g)).toEqual(["verdict", "table", "why", "method"]);
    const tables = [
      ...runAnswer(pageResult).tables.map(({ id }) => id),
      "best",
      "figures",
      "digests",
      "files",
      "versus",
    ];
    expect(all(/data-table="([^"]+)"/g).sort()).toEqual(tables.sort());
    expect(all(/data-chart="([^"]+)"/g)).toEqual([...new Set([...whyIds, ...pageCharts.map(({ chart }) => chart.id)])]);
  });

  it("opens with its measurements, and keeps its warnings, without a question or a comparison", () => {
    const result = { ...pageResult, verdict: undefined, diagnostics: uncodedDiagnostics(["Beware."]) };
    expect(markupOf(samplePage({ result }))).toMatch(/class="headline".*Warning: Beware\./s);
    const markup = markupOf(samplePage({ result, answer: { ...runAnswer(result), versus: undefined } }));
    expect(/<h2 id="(\w+)"/.exec(markup)![1]).toBe("table");
    expect(markup).not.toContain('class="headline"');
    expect(markup).toContain("Warning: Beware.");
  });

  it("is smaller than 1.5 MB", () => {
    expect(pageCharts.length).toBeGreaterThan(3);
    expect(Buffer.byteLength(page)).toBeLessThan(1_500_000);
  });

  it("embeds static charts for readers without JavaScript, up to a size budget", () => {
    const pictures = (svg: string) => samplePage({ charts: pageCharts.map(({ chart }) => ({ chart, svg })) });
    expect(page.match(/<noscript>.*?<svg xmlns="http:\/\/www.w3.org\/2000\/svg"><text>/gs)).toHaveLength(
      pageCharts.length,
    );
    const heavy = pictures(`<svg>${"x".repeat(200_000)}</svg>`);
    // The main chart and the first of the open and of the folded ones.
    expect(heavy.match(/<noscript><div class="picture"><svg>/g)).toHaveLength(3);
    expect(heavy).toContain(`charts/${whyIds[1]}.svg`);
  });

  it("skips no heading level, and gives each table a name and headers", () => {
    const levels = [...markupOf(page).matchAll(/<h([1-6])/g)].map(([, level]) => Number(level));
    expect(levels[0]).toBe(1);
    levels.slice(1).forEach((level, i) => {
      expect(level).toBeGreaterThan(1);
      expect(level - levels[i]!).toBeLessThanOrEqual(1);
    });
    const tables = markupOf(page).match(/<[^<]*<table[\s\S]*?<\/table>/g)!;
    for (const table of tables) expect(table).toMatch(/aria-label="[^"][\s\S]*<th scope="/);
    expect(page).toContain('<html lang="en">');
  });

  it("shows no ratios for a single protocol", () => {
    const { mqtt } = pageResult.protocols;
    const alone = samplePage({ result: { ...pageResult, protocols: { mqtt: mqtt! } }, charts: [] });
    expect(markupOf(pageWithoutCharts)).toContain(" ÷ ");
    expect(markupOf(alone)).not.toContain(" ÷ ");
    expect(markupOf(pageWithoutCharts)).toMatch(/\d×/);
    expect(markupOf(alone)).not.toMatch(/\d×/);
  });
});

describe("the page's Content Security Policy", () => {
  const policyOf = (text: string) => /Content-Security-Policy" content="([^"]*)"/.exec(text)![1]!;
  const hash = (text: string) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;

  it("allows exactly the page's own scripts and styles", () => {
    const policy = policyOf(page);
    expect(policy).toMatch(/^default-src 'none'; /);
    expect(policy).not.toMatch(/unsafe|https?:|\*/);
    const scripts = [...page.matchAll(/<script>([\s\S]*?)<\/script>/g)].map(([, script]) => script!);
    expect(scripts).toEqual(PAGE_SCRIPTS);
    const sourcesOf = (directive: string) => policy.match(`${directive} ([^;]*)`)![1]!.split(" ");
    expect(sourcesOf("script-src")).toEqual(scripts.map(hash));
    expect(sourcesOf("style-src")).toEqual([STYLE].map(hash));
    expect(markupOf(page)).not.toMatch(/ style="| on[a-z]+="/);
  });

  it("needs no external resource", () => {
    expect(markupOf(page)).not.toMatch(/<(link|img|iframe|object|embed|base|audio|video)\b| (src|srcset|action)=/i);
    const linksWithoutData = [...markupOf(page).matchAll(/ href="([^"]*)"/g)].map(([, href]) => href!.split(",")[0]);
    expect(linksWithoutData).toEqual(["#main", "data:text/csv;charset=utf-8", "data:text/csv;charset=utf-8"]);
    expect(STYLE).not.toMatch(/@import|url\(|@font-face/);
  });
});

/** Arbitrary strings, and injection attempts. */
const text = fc.oneof(
  fc.string({ unit: "binary" }),
  fc.constantFrom(
    "</script><script>alert(1)</script>",
    `"><img src=x onerror=alert(1)>`,
    "'--><!-- ]]> &amp; `",
    "\u202egnp.exe",
    "🏭 halle \u0007",
    "עברית",
    "\ud800 lone",
  ),
);

/** The names of all elements of a page, in their order. */
const elementsOf = (text: string) => text.match(/<\/?[a-z!][^\s>]*/gi);

describe("user text", () => {
  it("adds no element, attribute or script to a page", async () => {
    const pageWith = (name: string, words: string) => {
      const { mqtt, resonance } = pageResult.protocols;
      return samplePage({
        charts: [],
        result: {
          ...pageResult,
          scenario: words,
          seed: words,
          // The first name never equals its display name, so the page always has a column for the scenario's names.
          protocols: { [`mqtt-a${name}`]: { ...mqtt!, notes: [words] }, [`b${name}`]: resonance! },
          diagnostics: uncodedDiagnostics([words]),
          assumptions: [words],
        },
        provenance: { ...provenance, description: `.${words.replaceAll("`", "")}`, resolved: words, command: words },
      });
    };
    const expected = elementsOf(pageWith("", "x"));
    const attributes = (page: string) =>
      markupOf(page)
        .match(/<[^>]*>/g)!
        .map((tag) => tag.replace(/"[^"]*"/g, '""'));
    const expectedAttributes = attributes(pageWith("", "x"));
    await fc.assert(
      fc.property(text, text, (name, words) => {
        const page = pageWith(name, words);
        expect(elementsOf(page)).toEqual(expected);
        expect(attributes(page)).toEqual(expectedAttributes);
        expect(page.isWellFormed()).toBe(true);
      }),
      { numRuns: 25 },
    );
    // The comparison detects an injected element.
    expect(elementsOf(pageWithoutCharts.replace("</h1>", "</h1><b>"))).not.toEqual(elementsOf(pageWithoutCharts));
  });

  it("is escaped in markup, and survives a round trip through embedded JSON", async () => {
    await fc.assert(
      fc.property(text, (words) => {
        expect(escapeHtml(words)).not.toMatch(/[<>"']/);
        expect(html`<i title="${words}">${words}</i>`.markup.match(/[<>]/g)).toHaveLength(4);
        const { markup } = embeddedJson({ [words]: words });
        expect(markup).not.toMatch(/[<>&]/);
        expect(JSON.parse(markup)).toEqual({ [words]: words });
      }),
    );
    expect(html`${html`<b>${"<"}</b>`}${[html`<i></i>`, html`<u></u>`]}`.markup).toBe("<b>&lt;</b><i></i><u></u>");
  });

  it("is isolated if it contains bidirectional controls", () => {
    expect(escapeHtml("\u202egnp.exe")).toBe("\u2068gnp.exe\u2069");
    expect(escapeHtml("plain")).toBe("plain");
  });

  it("has non-breaking spaces between numbers and units", () => {
    expect(keepUnitsTogether("124.2 J against 3 % of 5 seeds")).toBe("124.2\u00a0J against 3\u00a0% of 5 seeds");
  });
});
