/** Style sheet of the report pages, with system fonts and the charts' colours. */

import type { Theme } from "../charts/chart.ts";
import { PALETTES } from "../charts/palette.ts";
import { themedSvgStyle } from "../charts/theme.ts";

/** A theme's colours as CSS custom properties. */
function themeProperties(theme: Theme): string {
  const { background, ink, softInk, grid, protocols } = PALETTES[theme];
  const colours = { background, ink, "soft-ink": softInk, grid };
  const swatches = protocols.map((colour, i) => `--c${i}:${colour}`);
  const ground = { light: "#f6f7f8", dark: "#0e1013" }[theme];
  const properties = Object.entries(colours).map(([name, value]) => `--${name}:${value}`);
  return [`color-scheme:${theme}`, `--ground:${ground}`, ...properties, ...swatches].join(";");
}

const SWATCHES = PALETTES.light.protocols.map((_, i) => `.c${i}{background:var(--c${i})}`).join("");

/** On a phone, or in a panel that is too narrow, each row of a summary becomes a block. */
const ROWS_AS_BLOCKS = `.arms table,.arms caption,.arms tbody,.arms th{display:block}
.arms thead{position:absolute;clip-path:inset(50%);width:1px;height:1px;overflow:hidden}
.arms tbody tr{display:grid;grid-template-columns:repeat(auto-fill,minmax(var(--block-width,6.2rem),1fr));gap:.5rem .8rem;border-top:1px solid var(--grid);padding:.7rem 1rem}
.arms tbody th,.arms tbody td{border:0;padding:0;min-width:0;text-align:left}
.arms tbody th{grid-column:1/-1;position:static}
.arms td.settings,.arms td.text{grid-column:1/-1;min-width:0}
.arms td::before{content:attr(data-title);display:block;font-size:.8rem;color:var(--soft-ink)}
.arms tbody .description{display:block;border:0;padding-top:0}`;

export const STYLE = `
:root{${themeProperties("light")}}
@media (prefers-color-scheme:dark){:root:not([data-theme=light]){${themeProperties("dark")}}}
:root[data-theme=dark]{${themeProperties("dark")}}
*{box-sizing:border-box}
html{-webkit-text-size-adjust:100%}
body{margin:0 auto;max-width:76rem;padding:1.5rem clamp(1rem,4vw,3rem) 4rem;background:var(--ground);color:var(--ink);
font:1rem/1.6 system-ui,-apple-system,"Segoe UI",Roboto,"DejaVu Sans",sans-serif;overflow-wrap:break-word}
h1{font-size:clamp(1.6rem,1.2rem + 2vw,2.3rem);line-height:1.2;margin:.7rem 0 .7rem;letter-spacing:-.01em;text-wrap:balance}
h2{font-size:1.35rem;line-height:1.3;margin:3.5rem 0 1rem}
h3{font-size:1rem;line-height:1.4;margin:0 0 .5rem}
p,li{max-width:70ch}
ul{margin:.2rem 0 1.5rem;padding-left:1.1rem}
li{margin:.35rem 0}
.facts,.about,.confidence,caption,figcaption,small,.theme{color:var(--soft-ink)}
.facts{margin:0;font-size:.9rem}
.facts span{display:inline-block}
.about{margin:0;max-width:none;font-size:.92rem;line-height:1.45}
header{position:relative}
header details{margin:0;font-size:.92rem;color:var(--soft-ink)}
header summary{padding:0}
@media screen and (width>40rem){header .facts{max-width:calc(100% - 26rem)}}
.theme{position:absolute;top:0;right:0;font-size:.85rem;display:flex;gap:1rem}
.skip{position:absolute;left:-100vw;background:var(--background);padding:.5rem 1rem;border-radius:.4rem;z-index:3}
.skip:focus{left:1rem;top:.5rem}
:focus-visible{outline:2px solid var(--c0);outline-offset:2px;border-radius:.2rem}
.verdict,figure,.scroll,.controls{background:var(--background);border:1px solid var(--grid);border-radius:.75rem}
.verdict{padding:clamp(1.2rem,3vw,2.2rem);margin-top:2rem}
.estimates .group th{font-weight:600}
.estimates small{display:block;font-weight:400;color:var(--soft-ink)}
.arms:not(:has(thead th:nth-child(11))) small:not(.change){white-space:nowrap}
.estimates .change{color:var(--c0)}
.before{color:var(--soft-ink)}
[data-supported]{font-weight:600}
[data-supported] small{font-weight:400}
.estimates .text{text-align:left;white-space:normal;min-width:6rem}
.table-notes{max-width:none;font-size:.9rem;color:var(--soft-ink)}
.columns{font-size:.9rem;color:var(--soft-ink)}
.columns li{max-width:none;line-height:1.4;margin:.1rem 0}
.answer .verdict{margin:1rem 0 1.2rem}
.answer .headline{font-size:1.15rem;margin-top:0;max-width:none}
.verdict h2{margin:0;font-size:.95rem;color:var(--soft-ink);font-weight:600}
.headline{font-size:clamp(1.2rem,1.05rem + .8vw,1.55rem);line-height:1.4;font-weight:600;margin:.3rem 0 .8rem;max-width:58ch;text-wrap:pretty}
.confidence{margin:0}
.scroll{overflow-x:auto;position:relative}
.scroll table{width:100%}
table{border-collapse:separate;border-spacing:0;font-size:.92rem;font-variant-numeric:tabular-nums;line-height:1.35}
caption{text-align:left;font-size:.85rem;padding:.8rem 1rem .3rem;caption-side:top}
caption span{display:inline-block;position:sticky;left:1rem;max-width:min(60rem,calc(100vw - 4.5rem))}
th,td{text-align:right;padding:.5rem .4rem;border-top:1px solid var(--grid);vertical-align:top;white-space:nowrap}
thead th,thead td{border-top:0;vertical-align:bottom;font-weight:600}
thead th{white-space:normal;max-width:9rem}
tr>:first-child{padding-left:.9rem}
tr>:last-child{padding-right:.9rem}
th:first-child,td:first-child{text-align:left;position:sticky;left:0;background:var(--background);z-index:1}
tbody th{font-weight:400;white-space:normal;overflow-wrap:anywhere;min-width:8.5rem}
.estimates:has(thead th:nth-child(7)) th[scope=row]{width:15rem}
.estimates.arms td{min-width:0}
.estimates.arms thead th.text{min-width:6rem}
.arms:has(thead th:nth-child(13)) table{font-size:.82rem}
td small{display:block;font-size:.8em;white-space:normal}
.none{color:var(--soft-ink)}
details{margin:.6rem 0}
summary{cursor:pointer;padding:.3rem 0}
details>.scroll{margin-top:.5rem}
.controls{position:sticky;top:.5rem;z-index:2;display:flex;flex-wrap:wrap;gap:.4rem 1.6rem;align-items:center;padding:.6rem 1rem;margin:0 0 1.2rem;font-size:.9rem;box-shadow:0 2px 10px rgb(0 0 0/.06)}
.controls[hidden],.theme[hidden]{display:none}
.live-choices{display:flex;flex-wrap:wrap;gap:.6rem;align-items:center;max-width:none;margin:.8rem 0}
.live-choices small{flex:1 1 20rem;line-height:1.35}
.live-choices label,.live-choices select{min-width:0;max-width:100%}
.live-choices select{padding-block:.45rem}
.live-said{margin:0}
.live-choices button{font-size:1rem;color:var(--ink);border-color:var(--soft-ink);padding:.45rem 1rem;max-width:none}
.without-simulator{color:var(--soft-ink);font-size:.9rem;max-width:none}
fieldset{border:0;margin:0;padding:0;display:flex;flex-wrap:wrap;gap:.2rem .95rem;min-width:0}
legend{position:absolute;clip-path:inset(50%);width:1px;height:1px;overflow:hidden;white-space:nowrap}
label{display:inline-flex;align-items:center;gap:.35rem}
input[type=checkbox]{margin:0;accent-color:var(--soft-ink)}
select,button{font:inherit;color:inherit;background:var(--background);border:1px solid var(--grid);border-radius:.4rem;padding:.15rem .5rem;max-width:14rem}
button{cursor:pointer;font-size:.85rem;color:var(--soft-ink)}
button:hover{color:var(--ink);border-color:var(--soft-ink)}
.swatch{width:.75rem;height:.75rem;border-radius:.2rem;forced-color-adjust:none}
${SWATCHES}
.figures{display:grid;grid-auto-flow:dense;gap:1.2rem;grid-template-columns:minmax(0,1fr)}
figure{margin:0;padding:1.1rem 1.2rem .9rem;min-width:0;display:flex;flex-direction:column}
figure h3{padding-right:6.5rem}
figcaption{font-size:.88rem;line-height:1.5;margin-top:.6rem}
.chart{width:100%;min-width:0;overflow-x:auto}
.vega-bindings{display:flex;flex-wrap:wrap;gap:.3rem 1.4rem;margin-top:.5rem;font-size:.85rem}
.vega-bind label{gap:.5rem}
.vega-bind-name{color:var(--soft-ink)}
.picture .role-title,.picture svg>rect:first-child{display:none}
noscript .picture{overflow-x:auto}
noscript .picture svg{min-width:40rem}
@media screen and (prefers-color-scheme:dark){noscript .picture svg{filter:invert(1) hue-rotate(180deg)}}
.chart svg,.picture svg{display:block;max-width:100%;height:auto}
.save{position:absolute;top:1rem;right:1.1rem;margin:0;display:flex;gap:.35rem}
.save[hidden]{display:none}
figure{position:relative}
.tip{position:fixed;z-index:9;pointer-events:none;max-width:min(24rem,90vw);background:var(--background);border:1px solid var(--grid);border-radius:.4rem;box-shadow:0 4px 16px rgb(0 0 0/.18);padding:.4rem .6rem;font-size:.82rem;line-height:1.4}
.tip[hidden]{display:none}
.tip dl{display:grid;grid-template-columns:auto 1fr;gap:0 .8rem;margin:0}
.tip dt{color:var(--soft-ink)}
.tip dd{margin:0;font-variant-numeric:tabular-nums}
pre{margin:0;overflow-x:auto;background:var(--background);border:1px solid var(--grid);border-radius:.5rem;padding:.8rem 1rem;font-size:.85rem;line-height:1.5}
code{font-family:ui-monospace,SFMono-Regular,Menlo,Consolas,"DejaVu Sans Mono",monospace}
.vega-bindings select{max-width:min(32rem,100%)}
.verdict ul{margin-bottom:0}
.asked dt{font-weight:600}
.asked dd{margin:0 0 .8rem;max-width:70ch}
${themedSvgStyle(":is(.paper,.plot)")}
.paper svg{display:block;width:100%;height:auto;max-height:32rem}
.lead{display:grid;grid-template-columns:minmax(0,1fr);gap:.2rem 2rem;margin-top:1.2rem;padding:clamp(1rem,2vw,1.5rem)}
.lead .headline span{display:block;margin-top:.5rem}
.split .headline{font-size:clamp(1.05rem,1rem + .4vw,1.25rem)}
.versus .headline{font-size:clamp(1.05rem,1rem + .4vw,1.25rem);max-width:none;margin-bottom:.4rem}
.headline .plain{font-weight:400}
.versus .reason{max-width:none;margin:.3rem 0;line-height:1.45}
.head-to-head{margin-top:1.2rem}
.head-to-head caption{font-size:1rem;font-weight:600;color:var(--ink)}
.head-to-head td{white-space:normal}
.head-to-head .table-notes{margin:.5rem 0 1rem;font-size:.82rem;line-height:1.4}
.estimates .description td{border:0;padding-top:0;text-align:left;white-space:normal;font-size:.8rem;color:var(--soft-ink);position:static}
tr:has(+.description)>*{padding-bottom:.1rem}
.question{margin:.1rem 0 .7rem;line-height:1.4}
.lead .confidence{margin-top:.8rem;font-size:.85rem;line-height:1.45}
.warnings{border-left:3px solid var(--c1);padding-left:.8rem;font-size:.88rem;line-height:1.4}
.limits{margin-top:.6rem;font-size:.88rem;line-height:1.4}
.warnings ul,.limits ul{list-style:none;padding:0}
.reasons{grid-column:1/-1;margin-top:.8rem}
.reasons li{max-width:none}
.part>details{margin:.1rem 0}
.lead .scroll{margin:.8rem 0}
.lead .scroll :is(th,td){padding-block:.15rem;font-size:.85rem}
.lead figure{border:0;padding:0}
.lead .figures{display:block}
.lead .save{position:static;justify-content:flex-end}
.lead .paper svg{max-width:33rem;max-height:28rem;margin:auto}
#paper-answer svg{max-width:33rem;margin:auto}
:is(#paper-curves,#paper-curves-narrow) svg{max-width:none;max-height:none}
#paper-curves svg{max-height:56rem}
#paper-curves-narrow{display:none}
@media screen and (max-width:40rem){#paper-curves{display:none}#paper-curves-narrow{display:block}}
#paper-answer h3{display:none}
#table~:is(figure,.scroll),#paper-alive{margin-bottom:1rem}
#paper-alive svg{max-width:52rem;max-height:none;margin:auto}
.part>h2{margin-top:2.2rem}
.part>h3,.part>section>h3,.part>figure{margin-top:1.5rem}
details>figure,details>.figures{margin-top:.5rem}
.verdict+.figures,.picture-part{margin-top:1.2rem}
.explorer .controls{position:static;box-shadow:none}
.explorer-cards{display:flex;flex-wrap:wrap;gap:1.2rem}
.explorer figure{flex:1 1 auto;max-width:100%}
.explorer figure form{display:flex;flex-wrap:wrap;gap:.3rem 1.2rem;font-size:.85rem;margin-bottom:.5rem}
.explorer [hidden]{display:none!important}
.explorer h3:has(~.save){padding-right:9.5rem}
.explorer .plot svg{background:none!important;display:block;max-width:100%;height:auto;margin:auto}
.explorer .plot .mark-symbol path{stroke:transparent;stroke-width:6;cursor:pointer}
.explorer .runs,.explorer figcaption{contain:inline-size}
.explorer .runs pre{max-height:14rem;font-size:.78rem;white-space:pre-wrap}
.ranges{padding-left:1.4rem}
.ranges>li{margin:.8rem 0;break-inside:avoid}
.ranges h4{margin:0;font-size:1rem}
.ranges small{color:var(--soft-ink)}
.steps{list-style:none;padding:0;margin:.3rem 0;display:flex;flex-wrap:wrap;gap:.4rem}
.steps li{border:1px solid var(--grid);border-radius:.4rem;padding:.25rem .6rem;margin:0;font-size:.88rem}
.steps li:has(strong){border-color:var(--ink)}
.steps span{display:block;color:var(--soft-ink)}
.data{font-size:.85rem;margin:.6rem 0 0;color:var(--soft-ink)}
.data a,.confidence a{color:inherit}
.name{display:inline-flex;align-items:baseline;gap:.5rem}
.name .swatch{flex:none;align-self:center}
.name small,thead small{display:block;color:var(--soft-ink);font-weight:400}
.arms td,.arms th{white-space:normal}
.arms td{min-width:5.5rem}
.arms .settings,.arms .text{text-align:left;min-width:9rem}
.arms tr.best th{font-weight:600}
dl.glossary{display:grid;gap:.2rem 1.5rem;margin:0}
.glossary dt{font-weight:600}
.glossary dd{margin:0 0 .5rem;max-width:70ch}
.rules dl{margin-bottom:1.5rem}
.rules h3,.exact h3{margin-top:1.5rem}
.exact{border-left:3px solid var(--grid);padding-left:1rem}
.failed{border-left:3px solid var(--c1);padding-left:1rem}
[data-table=confusion] thead th{overflow-wrap:anywhere}
[data-table=confusion] th[scope=row]{overflow-wrap:normal}
[data-table^=trials-] th[scope=row]{white-space:nowrap}
[data-table=digests] td,[data-table=files] td{overflow-wrap:anywhere}
.command{display:grid;grid-template-columns:minmax(0,1fr) auto;gap:.6rem;align-items:start;margin-bottom:1rem}
[hidden]{display:none}
@media (min-width:60rem){
html{scroll-padding-top:7rem}
.vega-bind:has([name=node],[name=protocol]){display:none}
dl.glossary{grid-template-columns:max-content 1fr}
.figures{grid-template-columns:repeat(2,minmax(0,1fr))}
.split{grid-template-columns:minmax(0,5fr) minmax(0,6fr);grid-template-rows:auto 1fr}
.lead-chart{grid-area:1/2/3}
.split>:first-child:has(table){grid-row:1/3}
.split>:has(table)+.lead-chart{grid-area:1/2}
.versus.split{grid-template-columns:minmax(0,6fr) minmax(0,5fr)}
.versus.split>.lead-chart{grid-area:1/2}
.versus.split>.lead-chart+div{grid-column:1/-1}
.versus .warnings li{max-width:none}
.wide{grid-column:1/-1}
}
@media (max-width:40rem){
.theme{position:static;margin-top:1rem}
.lead{margin-inline:-1rem;border-inline:0;border-radius:0}
.lead .paper{margin:0 -.7rem .5rem}
.controls{position:static}
th,td{padding:.45rem .6rem}
${ROWS_AS_BLOCKS}
.head-to-head :is(table,caption,thead,tbody){display:block}
.head-to-head .scroll{margin-inline:-1rem;border-inline:0;border-radius:0}
.head-to-head thead th{font-weight:400}
.head-to-head tr{display:flex;flex-wrap:wrap;padding:.4rem;border-top:1px solid var(--grid);font-size:.7rem}
.head-to-head tr>:is(th,td){flex:1 1 0;min-width:0;max-width:none;padding:0 .25rem;border:0;overflow-wrap:anywhere}
.head-to-head tr>:first-child{flex-basis:100%;font-size:.85rem}
.head-to-head tbody td+td{border-left:1px solid var(--grid)}
.command{grid-template-columns:minmax(0,1fr)}
.command button{justify-self:start}
.command pre{white-space:pre-wrap;overflow-wrap:anywhere}
}
.as-blocks{
${ROWS_AS_BLOCKS}
}
.print-only{display:none}
@media print{
.print-only{display:block}
.verdict .effect{display:none}
details pre{columns:2;font-size:7pt}
:root,:root[data-theme],:root:not([data-theme=light]){${themeProperties("light")};--ground:#fff}
html{font-size:9.5pt}
body{max-width:none;padding:0}
p,li,.headline{max-width:none}
dl.glossary{grid-template-columns:max-content 1fr}
.controls,.theme,.save,.skip,.tip,.vega-bindings,.data,.confidence a,button{display:none!important}
.live:not(:has(.live-ask:not([hidden]))),.live-choices,.live-watch,.live-edit{display:none!important}
main:has(.live-ask:not([hidden])){display:flex;flex-direction:column}
.live{order:1}
.table-notes{break-before:avoid}
.verdict .table-notes{margin-block:.2rem;font-size:.82rem;line-height:1.3}
:root:not([data-print=all]) :is(.rest,.part details:not([open]),.part:not(:has(>:not(h2,.rest,details)))){display:none}
.vega-bindings:has(select){display:flex!important}
.vega-bindings select{appearance:none;border:0;padding:0}
.swatch{print-color-adjust:exact}
.verdict,figure,.scroll{border-color:#ccc}
.scroll{overflow:visible}
.scroll table{font-size:7.5pt}
th,td{padding:.25rem .4rem;white-space:normal}
th:first-child,td:first-child{position:static}
.versus.split{grid-template-columns:minmax(0,3fr) minmax(0,2fr)}
.versus .headline{font-size:1.05rem}
.head-to-head :is(th,td){padding-block:.1rem}
figure,tr,.arms,.verdict li{break-inside:avoid}
h2,h3{break-after:avoid}
h2{margin:1.3rem 0 .5rem}
li{margin:.15rem 0}
pre{white-space:pre-wrap;overflow-wrap:anywhere}
noscript .picture svg{min-width:0}
}
`;
