/** Charts as embedded images, for pages without scripts. */
import type { Chart, Theme } from "../../../reports/charts/chart.ts";
import { type Html, html } from "../../../reports/page/html.ts";
import { renderSvg } from "../../../reports/render/svg.ts";

/**
 * Shows the image that matches the screen width and theme; print uses the wide, light one. `<picture>` is avoided because browsers print
 * the source that was chosen for the screen.
 */
export const PICTURE_STYLE = `
.picture{margin:0 0 1.2rem;overflow-x:auto}
.picture img{width:100%;height:auto;display:block}
.picture .narrow,.picture .dark{display:none}
@media screen and (max-width:40rem){.picture .broad{display:none}.picture .narrow{display:block}}
@media screen and (prefers-color-scheme:dark){.picture .light{display:none}.picture .dark{display:block}}
`;

/**
 * Renders all variants of a chart, of which {@link PICTURE_STYLE} shows one.
 * @param phone a narrow variant of the chart, legible on phones
 */
export async function renderStaticChart(chart: Chart, phone: Chart): Promise<Html> {
  return html`<div class="picture"><div class="broad">${await renderBothThemes(chart)}</div><div class="narrow">${await renderBothThemes(phone)}</div></div>`;
}

async function renderBothThemes(chart: Chart): Promise<Html> {
  const renderImage = async (theme: Theme) => {
    const svg = Buffer.from(await renderSvg(chart, theme)).toString("base64");
    return html`<img class="${theme}" src="data:image/svg+xml;base64,${svg}" alt="${chart.description}">`;
  };
  return html`${await renderImage("light")}${await renderImage("dark")}`;
}
