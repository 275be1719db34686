/** A standalone page with the what-if panel, under the Content Security Policy of reports. */
import { resolve } from "node:path";
import { buildContentSecurityPolicy } from "../../../../../reports/page/content-security-policy.ts";
import { STYLE } from "../../../../../reports/page/style.ts";
import { listAdjustableSettings } from "../../../../../src/addons/browser/page/engine/adjustable-settings.ts";
import type { RunSpec } from "../../../../../src/addons/browser/page/messages.ts";
import { bundleScript } from "../../../../reports/page/browser.ts";

/** Returns its HTML. @param worldMs time that the fake engine takes per seed */
export async function askPage(asked: RunSpec, worldMs: number): Promise<string> {
  const script = await bundleScript(resolve(import.meta.dirname, "./trial.ts"));
  const data = JSON.stringify({ asked, settings: listAdjustableSettings(asked), worldMs }).replaceAll("<", "\\u003c");
  return `<!doctype html><html lang="en"><head><meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${buildContentSecurityPolicy([script], [STYLE])}">
<meta name="viewport" content="width=device-width, initial-scale=1"><title>What if?</title><style>${STYLE}</style></head>
<body><main><h1>What if?</h1><div id="ask"></div></main>
<script type="application/json" id="scenario">${data}</script><script>${script}</script></body></html>`;
}
