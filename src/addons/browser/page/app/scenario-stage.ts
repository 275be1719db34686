/** Holds the one scenario that a page shows: its own, an uploaded one, or one from a link. */

import type { Editing } from "../ask/edit-panel.ts";
import { type LinkPreview, previewSharedScenario } from "../ask/link-preview.ts";
import { isShareLink } from "../ask/share-link.ts";
import { make } from "../dom.ts";
import type { DraftSource } from "../drafts.ts";
import type { PageEngine } from "../engine/client.ts";
import { DEFAULT_SCENARIO_NAME, type RunSpec } from "../messages.ts";
import { SplitView } from "./split-view.ts";

export class ScenarioStage {
  readonly engine: PageEngine;
  /** `undefined` if no scenario is shown. */
  view: SplitView | undefined;
  #preview: LinkPreview | undefined;
  /** Generation counter, to abandon asynchronous work that has been superseded. */
  #generation = 0;

  readonly #draftSource: DraftSource | undefined;

  /** @param draftSource for a page whose scenarios all share one edited text */
  constructor(engine: PageEngine, draftSource?: DraftSource) {
    this.engine = engine;
    this.#draftSource = draftSource;
  }

  /**
   * Replaces the current scenario.
   * @param editing by default, an edited text keeps the scenario's input files
   */
  begin(container: HTMLElement, spec: RunSpec, editing: Partial<Editing> = {}): SplitView {
    this.#preview?.end();
    this.end();
    this.view = new SplitView(container, this.engine, spec, {
      source: this.#draftSource ?? { name: spec.name ?? DEFAULT_SCENARIO_NAME, scenario: spec.scenario },
      complete: async (scenario, { set: _set, moved: _moved, seed: _seed, ...shown }) => ({
        ...shown,
        scenario,
        unlike: "This simulation starts from the edited scenario.",
      }),
      onAccepted: clearShareLink,
      ...editing,
    });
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
    this.#preview = previewSharedScenario(container, this.engine, location.hash, (spec, title) => {
      const heading = make("h2", {}, title);
      const onAccepted = (edited: string): void => {
        clearShareLink();
        heading.textContent = edited;
      };
      const linked = this.begin(container, spec, { onAccepted });
      if (document.querySelector("[data-live]") === null) linked.addOpenButtons();
      container.prepend(heading, make("p", {}, `${spec.name ?? DEFAULT_SCENARIO_NAME}, from a link`));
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
