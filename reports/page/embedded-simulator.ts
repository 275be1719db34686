/** The simulator embedded in a page, compressed until first use. */
import { embeddedJson, Html, html, line } from "./html.ts";

/** A replayable run: one in which a protocol of the page's tables missed an alarm, or the first of a sweep's cell. */
export interface PageScene {
  /** ID of the table row; for a cell, of its first. */
  readonly arm: string;
  readonly seed: string;
  /** Overrides of the written scenario, in `--set` syntax. They replace those of the page's own run. */
  readonly set: readonly string[];
  /** Its swept values, as text, if it has any. */
  readonly cell?: string;
  /** Scenario names of the protocol that missed the alarm and of one that did better, if any. */
  readonly protocols: readonly string[];
}

/** A scene as a page holds it, with its overrides written into its scenario. */
export interface EmbeddedScene extends Omit<PageScene, "set"> {
  /** Default: the page's own. */
  readonly scenario?: string;
  /** Its input files, unless they are those of the page's own scenario. */
  readonly inputs?: PageInputs;
}

export type PageInputs = Pick<PageScenario, "files" | "missing">;

/** The embedded simulator's code and scenario. */
export interface PageSimulator {
  /** Bootstrap script, which unpacks the rest on first use. */
  readonly starter: string;
  /** CSP hashes of the unpacked scripts: "'sha256-…'". */
  readonly hashes: readonly string[];
  /** Compressed assets by name (see `packForPage`). */
  readonly packed: { readonly [name: string]: string };
  /** Input of its scripts; plain data. */
  readonly data: PageScenario;
  /** Runs that the page's tables link to. */
  readonly scenes: readonly EmbeddedScene[];
  /** A sweep's cells, from which a reader can choose. */
  readonly cells: readonly EmbeddedScene[];
}

/** The most cells that a page offers, since it embeds a scenario for each. Our choice. */
export const CELLS_MAX = 100;

/** The most seeds that "What if?" compares: as many as a user waits for. Our choice. */
export const WHAT_IF_SEEDS_MAX = 20;

/** A scenario embedded in a page. */
export interface PageScenario {
  /** Text of the scenario file. */
  readonly scenario: string;
  readonly seed: string;
  /** Contents of the files that it refers to, by name. */
  readonly files: { readonly [name: string]: string };
  /** Names of files that are not embedded. */
  readonly missing: readonly string[];
  /** Protocols that the animation shows initially. Default: chosen by the animation. */
  readonly protocols?: readonly string[];
  /** The number of seeds behind the page's figures. */
  readonly seeds?: number;
  /** Its swept values, as text, if its sweep has several cells. */
  readonly cell?: string;
}

/** Renders the simulator's section, or the reason for its absence. */
export function simulatorSection(simulator: PageSimulator | string | undefined): Html {
  if (simulator === undefined) return html``;
  if (typeof simulator === "string") return html`<p class="without-simulator">${simulator}</p>`;
  return html`<section id="live" class="live" aria-label="Try it here" hidden>
<p class="live-choices"><button type="button" data-live="watch">Watch the network</button> <button type="button" data-live="ask">Ask “what if?”</button> <button type="button" data-live="edit">Edit the scenario</button>${cellChoice(simulator)}
<small>This page holds the simulator. It runs in this browser, and nothing leaves this machine. ${describeEmbeddedFiles(simulator.data)}</small></p>
<p class="live-said" role="status"></p><div class="live-place"></div></section>`;
}

function cellChoice({ cells, data }: PageSimulator): Html {
  if (cells.length < 2) return html``;
  const options = cells.map(({ cell = "" }, at) => html`<option value="${String(at)}">${line(cell)}</option>`);
  const label = cells.length < CELLS_MAX ? "Cell" : `Cell (of the first ${CELLS_MAX})`;
  return html` <label>${label} <select id="live-cell" autocomplete="off"><option value="" hidden>${line(data.cell ?? "")}</option>${options}</select></label>`;
}

function describeEmbeddedFiles({ files, missing }: PageScenario): string {
  const embedded = Object.keys(files);
  const embeddedNote = embedded.length === 0 ? "" : `It also embeds ${embedded.join(", ")}, as does every copy of it.`;
  const missingNote =
    missing.length === 0
      ? ""
      : `It does not embed ${missing.join(", ")}; you are prompted for ${missing.length > 1 ? "them" : "it"} before simulating.`;
  return [embeddedNote, missingNote].filter((sentence) => sentence !== "").join(" ");
}

/** Renders compressed assets as inert script elements. */
export function packedParts(packed: PageSimulator["packed"]): readonly Html[] {
  return Object.entries(packed).map(
    ([name, text]) => html`<script type="application/gzip" id="packed-${name}">${new Html(text)}</script>\n`,
  );
}

/** Renders the compressed scripts and their input as inert script elements. */
export function simulatorData({ packed, data, scenes, cells }: PageSimulator): Html {
  return html`${packedParts(packed)}<script type="application/json" id="live-scenes">${embeddedJson(scenes)}</script>
<script type="application/json" id="live-cells">${embeddedJson(cells)}</script>
<script type="application/json" id="live-data">${embeddedJson(data)}</script>`;
}
