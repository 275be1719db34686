/** Standalone simulator page, which simulates a user's log or a bundled example in the browser. */

import { buildContentSecurityPolicy } from "../../../../reports/page/content-security-policy.ts";
import { type PageSimulator, packedParts } from "../../../../reports/page/embedded-simulator.ts";
import { Html, html, pageStart } from "../../../../reports/page/html.ts";
import { STYLE } from "../../../../reports/page/style.ts";

/** A bundled example for users without a log. */
export interface PageExample {
  /** Name of the packed part that holds its text. */
  readonly part: string;
  /** Button label. */
  readonly label: string;
  /** File name. */
  readonly name: string;
  /** Properties of a log's nodes, as options of `resonance advise`; omitted for scenarios. */
  readonly known?: { readonly [option: string]: string };
}

/** `files` names the packed parts that the example's scenario needs. */
type ExampleWithFiles = PageExample & { readonly files: readonly string[] };

const STANDALONE_STYLE = `
html{scroll-padding-top:0}
.log-place{position:relative;display:grid;gap:.6rem;justify-items:center;text-align:center;border:2px dashed var(--soft-ink);border-radius:.75rem;background:var(--background);padding:clamp(1.5rem,5vw,3rem) 1rem;cursor:pointer}
.log-place:has(~.log-shown:not(:empty)){padding:.8rem 1rem;align-items:center}
.log-place:has(~.log-shown:not(:empty)) span{display:none}
.log-place b{border:1px solid var(--soft-ink);border-radius:.4rem;padding:.35rem 1rem;font-weight:400}
.log-place:has(:focus-visible){outline:2px solid var(--c0);outline-offset:2px}
.log-shown pre{white-space:pre-wrap}
.log-shown h2{margin-top:1.5rem}
.log-gist:empty,.log-subject:empty{display:none}
.log-subject{font-weight:600}
.log-subject+div>*>.verdict{margin-top:1rem}
.live-place:not(:has(.live-choices)) .live-edit .live-head button{display:none}
.log-place strong{font-size:1.25rem}
#log-file{position:absolute;clip-path:inset(50%);width:1px;height:1px}
.log-place>*{min-width:0;max-width:100%}
.log-examples{max-width:none;display:flex;flex-wrap:wrap;gap:.6rem;align-items:center;margin:1rem 0}
.log-saves{max-width:none;display:flex;flex-wrap:wrap;gap:.4rem}
.log-saves button{max-width:100%;min-height:2.4rem;padding-inline:.7rem;color:var(--ink)}
.log-examples button,.log-go{font-size:1rem;color:var(--ink);border-color:var(--soft-ink);padding:.45rem 1rem;max-width:none}
button.log-go{background:var(--c0);border-color:var(--c0);color:var(--background);font-weight:600;padding:.6rem 1.4rem}
.log-go:disabled{opacity:.6;cursor:default}
.log-fields{display:flex;flex-wrap:wrap;gap:1rem 1.6rem;margin:1rem 0}
.log-fields label{display:grid;gap:.25rem;max-width:100%}
.log-fields small{max-width:20rem}
.log-fields label{align-content:start}
.log-fields .log-place{padding:.6rem 1rem}
.log-fields input,.log-fields select{font:inherit;color:inherit;background:var(--background);border:1px solid var(--soft-ink);border-radius:.4rem;padding:.4rem .6rem;min-height:2.4rem;max-width:100%}
.log-trouble{border-left:3px solid var(--c1);padding-left:1rem}
.log-trouble:empty{display:none}
.log-course:not([hidden]){display:flex}
.log-course{scroll-margin-top:.6rem;border-left:3px solid var(--c0);padding-left:1rem;max-width:none;flex-wrap:wrap;gap:.4rem 1rem;align-items:center;min-height:2.4rem}
.log-course button{max-width:none}
.log-advice{margin-top:1.2rem}
.log-advice button{color:var(--ink);border-color:var(--soft-ink)}
.log-reasons{margin-top:1.2rem}
.log-advice td,.log-advice th{white-space:normal}
.log-terms{max-width:70ch}
.log-new{background:color-mix(in srgb,var(--c0) 18%,var(--background))}
@media (max-width:40rem){
.log-advice tbody th{font-weight:600}
.log-fields label{flex:1 1 9rem}
.log-fields input,.log-fields select{width:100%!important}
}
`;

/** Renders the complete page. */
export function renderStandalonePage(
  { starter, hashes, packed }: Omit<PageSimulator, "data" | "scenes" | "cells">,
  examples: readonly ExampleWithFiles[],
): string {
  const buttons = examples.map(
    ({ label, part, name, known, files }) =>
      html`<button type="button" data-example="${part}" data-name="${name}" data-files="${JSON.stringify(files)}" data-known="${JSON.stringify(known ?? null)}">${label}</button> `,
  );
  return html`${pageStart(buildContentSecurityPolicy([starter], [STYLE, STANDALONE_STYLE], hashes))}
<meta name="generator" content="resonance page">
<title>Which protocol suits your sensors?</title>
<style>${new Html(STYLE)}</style>
<style>${new Html(STANDALONE_STYLE)}</style>
</head>
<body>
<header>
<h1>Which protocol suits your sensors?</h1>
<p>This page simulates networks of battery-powered sensors with MQTT, its lighter relatives and Resonance, whose nodes speak only when
the meaning of what they measure changes. It tells how long batteries last, and which alarms are missed. Everything happens in this
browser: nothing leaves this machine.</p>
</header>
<main id="main">
<section id="live" aria-label="Simulator">
<label class="log-place"><strong>Drop a log of readings, the map of a mesh or a scenario here</strong><span>such as a CSV file with times and readings, what meshtastic --info prints, or a YAML file with the files that it reads</span><b>Choose a file</b><input type="file" id="log-file" multiple></label>
<p class="log-examples">No file at hand? <button type="button" id="write-scenario">Write a scenario</button></p>
<p class="log-examples">Or try an example: ${buttons}</p>
<p class="live-said" role="status"></p><div class="log-shown"></div><div class="live-place"></div>
</section>
<noscript><p>The simulator is a script, and this browser runs none here.</p></noscript>
</main>
<script>${new Html(starter)}</script>
${packedParts(packed)}</body>
</html>
`.markup;
}
