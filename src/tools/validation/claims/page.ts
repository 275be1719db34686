/** The page of `npm run claims`. */
import { type Html, html, keepUnitsTogether, renderInlineCode } from "../../../../reports/page/html.ts";
import { renderStaticPage } from "../../../features/break-even/static-page.ts";
import type { Chapter } from "./claim.ts";
import { type JudgedClaim, type TriedCase, type TriedTrial, VERDICTS } from "./judge.ts";
import type { SystemChapter } from "./systems.ts";
import { countsText, figureText, foundText, oursText, turnTexts, VERDICT_MEANS, verdictText } from "./words.ts";

/** What the page of claims adds to the style of all pages. */
const CLAIMS_STYLE = `
a{color:var(--c0)}
article{margin:2.5rem 0}
article h3{font-size:1.1rem;max-width:70ch;margin:0}
.judged{margin:.2rem 0 .6rem;font-weight:600;color:var(--c0)}
dl{display:grid;grid-template-columns:max-content minmax(0,1fr);gap:.2rem 1.2rem;margin:.4rem 0 .8rem;font-size:.92rem}
dt{color:var(--soft-ink)}
dd{margin:0;max-width:70ch}
article .scroll{margin:.6rem 0}
th,td{white-space:normal;text-align:left}
thead th{max-width:none}
th small{display:block;font-size:.85em;font-weight:400}
article th:first-child{width:45%}
article td:nth-child(2){width:25%}
.numbered th:first-child{min-width:0;width:3rem}
.numbered td{min-width:11rem}
.command{display:block}
code{overflow-wrap:anywhere;font-size:.88em}
@media (max-width:40rem){dl{grid-template-columns:minmax(0,1fr)}dt{margin-top:.3rem}th,td{padding:.45rem .4rem}}
`;

/** A chapter with its claims judged. */
export interface JudgedChapter extends Pick<Chapter, "title"> {
  readonly claims: readonly JudgedClaim[];
}

/** The whole page, UTF-8. */
export function renderClaims(chapters: readonly JudgedChapter[], systems: readonly SystemChapter[]): string {
  const claims = chapters.flatMap((chapter) => chapter.claims);
  return renderStaticPage(
    "Published claims, tried",
    html`resonance-sim · claims`,
    CLAIMS_STYLE,
    html`<section class="verdict" aria-labelledby="overview"><h2 id="overview">In short</h2>
<p class="headline">${countsText(claims)}</p>
<p>These are figures from the documents of Resonance, V-Frames and Proof-of-Resonance. Each was tried in the circumstances that its document states, and where it leaves them open, in several. The program that writes this page computes all values, and the verdicts follow from them by one rule. A verdict is about a figure in these circumstances, and not about the idea behind it.</p>
</section>
${overview(claims)}
${chapters.map(chapterOf)}
${systemsOf(systems)}`,
  );
}

function overview(claims: readonly JudgedClaim[]): Html {
  const rows = claims.map((claim) => {
    const number = String(claim.number);
    return html`<tr><th scope="row"><a href="#claim-${number}">${number}</a></th><td>${keepUnitsTogether(claim.says)}</td><td>${keepUnitsTogether(verdictText(claim))}</td><td>${keepUnitsTogether(oursText(claim))}</td></tr>`;
  });
  const seen = VERDICTS.filter((verdict) => claims.some((claim) => claim.verdict === verdict));
  return html`<section><h2>All verdicts</h2>
<dl>${seen.map((verdict) => html`<dt>${verdict}</dt><dd>${VERDICT_MEANS[verdict]}</dd>`)}</dl>
<div class="scroll numbered" tabindex="0" role="region" aria-label="All verdicts"><table>
<thead><tr><th scope="col">No.</th><th scope="col">Claim</th><th scope="col">Verdict</th><th scope="col">Our value</th></tr></thead>
<tbody>${rows}</tbody></table></div></section>`;
}

function chapterOf({ title, claims }: JudgedChapter): Html {
  return html`<section><h2>${title}</h2>
${claims.map(claimOf)}
</section>`;
}

function claimOf(claim: JudgedClaim): Html {
  const { number, says, source, conditions, later, remark, untried, trials } = claim;
  return html`<article id="claim-${String(number)}"><h3>${String(number)}. ${keepUnitsTogether(says)}</h3>
<p class="judged">${keepUnitsTogether(verdictText(claim))}</p>
<dl>${entry("Source", source)}${entry("Stated conditions", conditions)}${entry("Later versions", later)}${entry("Why", untried?.reason)}${entry("Where it turns", turnTexts(claim).join("; "))}${entry("To know", remark)}</dl>
${trials.map(trialOf)}
</article>`;
}

function entry(name: string, text: string | undefined): Html {
  return text === undefined || text === ""
    ? html``
    : html`<dt>${name}</dt><dd>${renderInlineCode(keepUnitsTogether(text))}</dd>`;
}

function trialOf(trial: TriedTrial): Html {
  const claimed = trial.claimed === undefined ? "" : figureText(trial.claimed, trial);
  return html`<div class="scroll" tabindex="0" role="region" aria-label="${trial.what}"><table>
<thead><tr><th scope="col">${trial.what}<small>${keepUnitsTogether(claimed)}</small></th><th scope="col">Our value</th><th scope="col">Computed by</th></tr></thead>
<tbody>${trial.cases.map((tried) => caseOf(tried, trial))}</tbody></table></div>`;
}

function caseOf(tried: TriedCase, trial: TriedTrial): Html {
  const { when, by, found, outcome, command, isBeside } = tried;
  const beside = isBeside === true ? html`<small>beside the stated conditions</small>` : html``;
  const how = found.over === undefined ? by : `${by}: ${found.over}`;
  const repeated =
    command === undefined
      ? html``
      : html`<details><summary>Repeat one world</summary><code>${command}</code></details>`;
  return html`<tr><th scope="row">if ${when}${beside}</th><td>${keepUnitsTogether(foundText(tried, trial))}<small>${outcome ?? ""}</small></td><td>${keepUnitsTogether(how)}${repeated}</td></tr>`;
}

function systemsOf(chapters: readonly SystemChapter[]): Html {
  const rows = chapters.flatMap(({ title, systems }) => [
    html`<tr class="section"><th colspan="3" scope="colgroup"><span>${title}</span></th></tr>`,
    ...systems.map(
      ({ number, name, command, note = "" }) =>
        html`<tr><th scope="row">${String(number)}</th><td>${name}</td><td>${command === undefined ? html`` : html`<code class="command">${command}</code>`}${renderInlineCode(note)}</td></tr>`,
    ),
  ]);
  return html`<section><h2 id="systems">What the documents describe, and how to reach it here</h2>
<div class="scroll numbered" tabindex="0" role="region" aria-labelledby="systems"><table>
<thead><tr><th scope="col">No.</th><th scope="col">System</th><th scope="col">Command, or why there is none</th></tr></thead>
<tbody>${rows}</tbody></table></div></section>`;
}
