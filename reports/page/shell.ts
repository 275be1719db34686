/** What every page has around its own content: head, title, choices, scripts and the policy that allows nothing else. */
import { VIEW_CHOICES } from "./controls.ts";
import { embeddedJson, Html, html, line, pageStart, prose } from "./html.ts";
import { policyFor } from "./policy.ts";
import { PAGE_SCRIPTS } from "./scripts.ts";
import { type PageSimulator, simulatorData } from "./simulator.ts";
import { STYLE } from "./style.ts";

export interface PageContent {
  readonly title: string;
  /** What was run, in a few words each. */
  readonly facts: readonly string[];
  /** The scenario's own words on itself; "" where it has none. */
  readonly about: string;
  readonly main: Html;
  /** What the page's script draws. */
  readonly drawings: object;
  /** The simulator, or why the page has none; its section is part of `main`. */
  readonly simulator?: PageSimulator | string | undefined;
}

/** The whole page, UTF-8: one file that needs nothing else. */
export function pageWith({ title, facts, about, main, drawings, simulator }: PageContent): string {
  const heading = line(title);
  const live = typeof simulator === "object" ? simulator : undefined;
  const scripts = live === undefined ? PAGE_SCRIPTS : [...PAGE_SCRIPTS, live.starter];
  return html`${pageStart(policyFor(scripts, [STYLE], live?.hashes))}
<title>${heading}</title>
<style>${new Html(STYLE)}</style>
</head>
<body>
<a class="skip" href="#main">Skip to the result</a>
<header>
<p class="facts">${facts.map(line).join(" · ")}</p>
<h1 dir="auto">${heading}</h1>
${about.trim() === "" ? "" : html`<p class="about" dir="auto">${prose(about)}</p>`}
${VIEW_CHOICES}</header>
<main id="main">
${main}
</main>
<script type="application/json" id="drawings">${embeddedJson(drawings)}</script>
${scripts.map((script) => html`<script>${new Html(script)}</script>\n`)}${live === undefined ? "" : simulatorData(live)}</body>
</html>
`.markup;
}
