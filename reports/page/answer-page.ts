/** Renders an answer as a page without scripts, which a browser can write too. */
import type { Answer } from "../answer/answer.ts";
import { answerDetailsHtml, answerHtml } from "../answer/html.ts";
import { Html, html, line, pageStart } from "./html.ts";
import { STYLE } from "./style.ts";

const POLICY = "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'";

export function renderAnswerPage(answer: Answer): string {
  return html`${pageStart(POLICY)}
<title>${line(answer.title)}</title>
<style>${new Html(STYLE)}</style>
</head>
<body>
<header><h1 dir="auto">${line(answer.title)}</h1>${answer.facts.map((fact) => html`<p class="about">${fact}</p>`)}</header>
<main>${answerHtml(answer)}${answerDetailsHtml(answer)}</main>
</body>
</html>
`.markup;
}
