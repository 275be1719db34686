/** Holds the one scenario that a page shows: its own, an uploaded one, or one from a link. */
import { bringsScenario } from "../ask/link.ts";
import { offerLinked } from "../ask/offer.ts";
import type { PageEngine } from "../engine/client.ts";
import type { Asked } from "../messages.ts";
import { Parts } from "./parts.ts";

export class Stage {
  readonly engine: PageEngine;
  #parts: Parts | undefined;
  #endOffer = (): void => {};
  /** Generation counter, to abandon asynchronous work that has been superseded. */
  #turn = 0;

  constructor(engine: PageEngine) {
    this.engine = engine;
  }

  /** `undefined` if no scenario is shown. */
  get parts(): Parts | undefined {
    return this.#parts;
  }

  /** Replaces the current scenario. */
  begin(place: HTMLElement, asked: Asked): Parts {
    this.end();
    this.#parts = new Parts(place, this.engine, asked);
    return this.#parts;
  }

  end(): void {
    this.#parts?.end();
    this.#parts = undefined;
  }

  /**
   * Clears the stage for new content.
   * @returns a check that nothing newer has cleared it since
   */
  clear(): () => boolean {
    const mine = ++this.#turn;
    this.#endOffer();
    this.end();
    return () => this.#turn === mine;
  }

  /** Previews the scenario in the page's URL. */
  readonly offer = (place: HTMLElement): void => {
    this.clear();
    this.#endOffer = offerLinked(place, this.engine, location.hash, (asked) => {
      const linked = this.begin(place, asked);
      if (document.querySelector("[data-live]") === null) linked.offer();
      linked.show("watch");
      linked.show("ask");
    });
    place.addEventListener("click", forgetIfLeft);
  };
}

/** Removes a scenario from the URL once it is no longer shown, so that a reload does not bring it back. */
export function forgetLink(): void {
  if (bringsScenario(location.hash)) history.replaceState(null, "", location.pathname + location.search);
}

/** The element is empty once the user has left the linked scenario. */
function forgetIfLeft({ currentTarget }: Event): void {
  if ((currentTarget as HTMLElement).childElementCount === 0) forgetLink();
}
