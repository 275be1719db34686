/** Template of self-contained pages without scripts. */

import { buildContentSecurityPolicy } from "../../../reports/page/content-security-policy.ts";
import { Html, html, pageStart } from "../../../reports/page/html.ts";
import { STYLE } from "../../../reports/page/style.ts";

/**
 * Renders a complete page.
 * @param facts shown above the title; `about` is shown below it
 * @param extraStyle appended to the common style sheet
 */
export function renderStaticPage(title: string, facts: Html, extraStyle: string, main: Html, about?: string): string {
  const style = STYLE + extraStyle;
  return html`${pageStart(buildContentSecurityPolicy([], [style]))}
<title>${title}</title>
<style>${new Html(style)}</style>
</head>
<body>
<header><p class="facts">${facts}</p><h1>${title}</h1>${about === undefined ? "" : html`<p class="about">${about}</p>`}</header>
<main>
${main}
</main>
</body>
</html>
`.markup;
}
