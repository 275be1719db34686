/** CSS of the what-if panel. Uses the page's colour variables if defined. */
export const WHAT_IF_STYLE = `
.ask{--ask-ground:var(--background,#fff);--ask-ink:var(--ink,#1f2328);--ask-soft:var(--soft-ink,#57606a);--ask-faint:var(--grid,#e3e6ea);--ask-mark:var(--c0,#0072b2);color:var(--ask-ink)}
:has(>.ask){container:panel/inline-size}
.ask [hidden]{display:none!important}
.ask button,.ask select{font:inherit;font-size:.9rem;color:inherit;background:var(--ask-ground);border:1px solid var(--ask-faint);border-radius:.4rem;padding:.3rem .7rem;min-height:2.4rem;max-width:100%}
.ask button{cursor:pointer}
.ask button:disabled{opacity:.5;cursor:default}
.ask-settings{display:grid;gap:1rem 1.8rem;grid-template-columns:repeat(auto-fill,minmax(min(100%,18rem),1fr));align-items:start;margin:1rem 0}
.ask .ask-setting{display:block;min-width:0}
.ask-setting b,.ask-setting legend{font-weight:600;font-size:.92rem}
.ask-setting legend{position:static;clip-path:none;width:auto;height:auto;padding:0;overflow:visible}
.ask-setting b,.ask-setting legend{display:block}
.ask-setting b::first-letter,.ask-setting legend::first-letter{text-transform:uppercase}
.ask-name{display:flex;flex-wrap:wrap;justify-content:space-between;gap:0 .6rem;font-size:.92rem}
.ask-name output{font-variant-numeric:tabular-nums}
.ask-setting input[type=range]{display:block;width:100%;margin:0;height:2rem;accent-color:var(--ask-mark);cursor:pointer}
.ask-setting select{width:100%;margin-top:.3rem}
.ask-setting label{display:inline-flex;align-items:center;gap:.4rem;min-height:2.4rem;margin-right:1rem;cursor:pointer}
.ask-setting input[type=radio]{width:1.1rem;height:1.1rem;margin:0;accent-color:var(--ask-mark)}
.ask-about{display:block;margin:.1rem 0 .2rem;color:var(--ask-soft);line-height:1.35}
.ask-ends{display:flex;gap:.5rem;justify-content:space-between;color:var(--ask-soft);margin-top:.1rem}
.ask-panel{margin:1rem 0;border:1px solid var(--ask-faint);border-radius:.75rem;background:var(--ask-ground);padding:1rem 1.2rem}
.ask-headline{font-size:1.1rem;line-height:1.45;font-weight:600;margin:0 0 .5rem}
.ask-trouble{margin:0 0 .8rem}
.ask-trouble>p{margin:0;font-weight:600}
.ask-panel li{overflow-wrap:anywhere}
.ask-buttons{max-width:none;display:flex;flex-wrap:wrap;gap:.4rem}
.ask-soft{color:var(--ask-soft);margin:0;font-size:.92rem}
.ask progress{width:100%;height:.5rem;accent-color:var(--ask-mark)}
.ask-figures .scroll{margin-top:.8rem}
.ask-figures{--block-width:7.6rem}
.as-rows .estimates td:not([colspan]){white-space:nowrap}
.is-stacked .before{display:block;font-size:.9em;white-space:nowrap}
.as-columns .arms table{display:block}
.as-columns .arms :is(thead,tbody .description){display:none}
.as-columns .arms tbody{display:grid;grid-auto-flow:column;grid-template-rows:repeat(var(--cells),auto);grid-auto-columns:minmax(min-content,1fr);padding:0 .5rem;font-size:.8rem}
.as-columns .arms tbody tr{display:contents}
.as-columns .arms tbody tr>:is(th,td){display:flex;flex-direction:column;grid-column:auto;position:relative;min-width:0;padding:.25rem .15rem;border:0;text-align:left;overflow-wrap:normal}
.as-columns .arms tbody tr>th{font-size:.68rem;font-weight:600;justify-content:end}
.as-columns .arms tbody tr>td{justify-content:end;padding-top:1.3rem;border-top:1px solid var(--grid)}
.as-columns .arms td::before{content:none}
.as-columns .arms tr:first-child td::before{content:attr(data-title);position:absolute;top:.2rem;white-space:nowrap;font-size:.72rem;font-weight:600;color:var(--ask-soft)}
.ask-figures .estimates.arms th[scope=row]{width:auto}
.ask-figures td small{white-space:normal}
.ask-panel:not(:has(.ask-intervals :checked)) :is(td,.ask-intervals) small{display:none}
.ask-intervals{font-size:.92rem;margin-top:.4rem;cursor:pointer;flex-wrap:wrap}
.ask-sentences p{margin:.4rem 0;line-height:1.45}
.ask-panel details{font-size:.92rem}
.ask-panel p{max-width:none}
.ask-scenes{display:flex;flex-wrap:wrap;gap:.4rem;align-items:center;font-size:.92rem}
.ask-along{margin-top:1rem}
.ask-text{max-height:24rem;overflow:auto}
@container panel (max-width:40rem){.ask{display:flex;flex-direction:column}.ask-settings{display:contents}
.ask>*{order:99}.ask .ask-setting{margin:.5rem 0}.ask>button{align-self:start}.ask-headline{font-size:1rem}.ask-panel{padding:.8rem 1rem;margin:.5rem 0}
.ask-figures .scroll{margin-inline:-1rem;border-inline:0;border-radius:0}}
@media print{.ask-settings,.ask-along,.ask progress,.ask button{display:none!important}.ask-panel{break-inside:avoid}}
`;
