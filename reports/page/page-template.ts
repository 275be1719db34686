/** Content for the template of interactive pages, which adds head, title, controls, scripts and CSP. */

import { buildContentSecurityPolicy } from "./content-security-policy.ts";
import { VIEW_CONTROLS } from "./controls.ts";
import { type PageSimulator, simulatorData } from "./embedded-simulator.ts";
import { embeddedJson, folded, Html, html, keepUnitsTogether, line, pageStart, renderInlineCode } from "./html.ts";
import { PAGE_SCRIPTS } from "./scripts.ts";
import { STYLE } from "./style.ts";

export interface PageContent {
  readonly title: string;
  /** Short phrases that summarise the run. */
  readonly facts: readonly string[];
  /** The scenario's description, or "". */
  readonly about: string;
  readonly main: Html;
  /** Chart data for the page's script. */
  readonly chartData: object;
  /** The embedded simulator, or the reason for its absence. Its section is part of `main`. */
  readonly simulator?: PageSimulator | string | undefined;
}

/** Renders a complete, self-contained page. */
export function renderInteractivePage({ title, facts, about, main, chartData, simulator }: PageContent): string {
  const heading = line(title);
  const phrases = facts.map(
    (fact, at) => html`<span>${keepUnitsTogether(line(fact))}${at < facts.length - 1 ? " ·" : ""}</span> `,
  );
  const live = typeof simulator === "object" ? simulator : undefined;
  const scripts = live === undefined ? PAGE_SCRIPTS : [...PAGE_SCRIPTS, live.starter];
  return html`${pageStart(buildContentSecurityPolicy(scripts, [STYLE], live?.hashes))}
<title>${heading}</title>
<style>${new Html(STYLE)}</style>
</head>
<body>
<a class="skip" href="#main">Skip to the result</a>
<header>
<p class="facts">${phrases}</p>
<h1 dir="auto">${heading}</h1>
${about.trim() === "" ? "" : folded("About this scenario", html`<p class="about" dir="auto">${renderInlineCode(about)}</p>`)}
${VIEW_CONTROLS}</header>
<main id="main">
${main}
</main>
<script type="application/json" id="drawings">${embeddedJson(chartData)}</script>
${scripts.map((script) => html`<script>${new Html(script)}</script>\n`)}${live === undefined ? "" : simulatorData(live)}</body>
</html>
`.markup;
}
