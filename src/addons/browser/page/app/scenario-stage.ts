/** Holds the one scenario that a page shows: its own, an uploaded one, or one from a link. */

import { type LinkPreview, previewSharedScenario } from "../ask/link-preview.ts";
import { isShareLink } from "../ask/share-link.ts";
import type { PageEngine } from "../engine/client.ts";
import type { RunSpec } from "../messages.ts";
import { SplitView } from "./split-view.ts";

export class ScenarioStage {
  readonly engine: PageEngine;
  /** `undefined` if no scenario is shown. */
  view: SplitView | undefined;
  #preview: LinkPreview | undefined;
  /** Generation counter, to abandon asynchronous work that has been superseded. */
  #generation = 0;

  constructor(engine: PageEngine) {
    this.engine = engine;
  }

  /** Replaces the current scenario. */
  begin(container: HTMLElement, spec: RunSpec): SplitView {
    this.#preview?.end();
    this.end();
    this.view = new SplitView(container, this.engine, spec, clearShareLink);
    return this.view;
  }

  end(): void {
    this.view?.end();
    this.view = undefined;
  }

  /**
   * Clears the stage for new content.
   * @returns a check that nothing newer has cleared it since
   */
  clear(): () => boolean {
    const generation = ++this.#generation;
    this.#preview?.end();
    this.end();
    return () => this.#generation === generation;
  }

  /** Simulates the scenario of a link that is being previewed, if there is a valid one. */
  async acceptLink(): Promise<void> {
    await this.#preview?.accept();
  }

  /** Previews the scenario in the page's URL. */
  readonly previewLink = (container: HTMLElement): void => {
    this.clear();
    this.#preview = previewSharedScenario(container, this.engine, location.hash, (spec) => {
      const linked = this.begin(container, spec);
      if (document.querySelector("[data-live]") === null) linked.addOpenButtons();
      linked.show("watch");
      linked.show("ask");
    });
    container.addEventListener("click", clearLinkIfClosed);
  };
}

/** Removes a scenario from the URL once it is no longer shown, so that a reload does not bring it back. */
export function clearShareLink(): void {
  if (isShareLink(location.hash)) history.replaceState(null, "", location.pathname + location.search);
}

/** The element is empty once the user has left the linked scenario. */
function clearLinkIfClosed({ currentTarget }: Event): void {
  if ((currentTarget as HTMLElement).childElementCount === 0) clearShareLink();
}
