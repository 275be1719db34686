/** Interface between a page's small starter script and the unpacked simulator. */
import type { EmbeddedScene } from "../../../../../reports/page/embedded-simulator.ts";
import type { DraftSource } from "../drafts.ts";
import type { PageEngine } from "../engine/client.ts";
import type { PaneId } from "./split-view.ts";
import type { UploadedFile } from "./uploads.ts";

/** Called by the starter. Elements passed in belong to the callee afterwards. */
export interface PageApi {
  /** For scripts: `await resonance.run(yaml)` returns the output of `resonance run FILE --json`. */
  readonly run: PageEngine["run"];
  /** Previews the scenario in the page's URL. */
  readonly previewLink: (place: HTMLElement) => void;
}

export interface ReportPageApi extends PageApi {
  /** Opens the animation, the what-if panel or the editor. */
  readonly show: (part: PaneId, place: HTMLElement) => Promise<void>;
  /** Opens the animation at a missed alarm. */
  readonly watch: (scene: EmbeddedScene, place: HTMLElement) => Promise<void>;
  /** Starts again from another cell of the sweep. */
  readonly showCell: (cell: EmbeddedScene, place: HTMLElement) => Promise<void>;
}

export interface StandalonePageApi extends PageApi {
  /**
   * Opens a log, a mesh, or a scenario with its input files.
   * @param place for the file's view
   * @param stagePlace for the animation and what-if panel
   * @returns a status message, or ""
   */
  readonly openFiles: (files: readonly UploadedFile[], place: HTMLElement, stagePlace: HTMLElement) => Promise<string>;
  /** Opens the editor on a scenario, or on the text that was typed over it, and simulates nothing yet. */
  readonly edit: (source: DraftSource, place: HTMLElement, stagePlace: HTMLElement) => Promise<void>;
}

export type PageGlobals = typeof globalThis & {
  resonance?: Pick<PageApi, "run">;
  resonanceLive?: ReportPageApi & StandalonePageApi;
};
