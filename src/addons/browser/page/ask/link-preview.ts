/** Previews a scenario from a shared link, and simulates it only after confirmation. */

import { addStyleSheet, make } from "../dom.ts";
import type { Engine, RunSpec } from "../messages.ts";
import { readPageFile } from "../page-files.ts";
import { renderProblems } from "../problem-list.ts";
import { formatChanges } from "./change-text.ts";
import { checkLinkLimits, decodeShareLink } from "./share-link.ts";
import { WHAT_IF_STYLE } from "./style.ts";
import { baselineSpec, baselineState, listChanges, restoreState } from "./what-if-state.ts";

export interface LinkPreview {
  /** Removes the preview. */
  readonly end: () => void;
  /** Simulates the scenario once it is checked, as its button does. Resolves to whether it could. */
  readonly accept: () => Promise<boolean>;
}

/**
 * Shows the scenario in `hash` (`location.hash`).
 * @param onAccept called if the user chooses to simulate it
 */
export function previewSharedScenario(
  container: HTMLElement,
  engine: Engine,
  hash: string,
  onAccept: (spec: RunSpec, title: string) => void,
): LinkPreview {
  addStyleSheet(WHAT_IF_STYLE);
  container.classList.add("ask");
  const status = make("div", { role: "status" }, "Loading the scenario from the link …");
  container.append(status);
  let stop: (() => void) | undefined;
  let isEnded = false;
  const acceptButton = make("button", { type: "button", disabled: "" }, "Simulate it");
  const checked = Promise.withResolvers<void>();
  const end = () => {
    if (isEnded) return;
    isEnded = true;
    checked.resolve();
    stop?.();
    container.classList.remove("ask");
    container.style.minHeight = "";
    container.replaceChildren();
  };
  void decodeShareLink(hash, readPageFile).then((spec) => {
    if (isEnded) return;
    if (spec === undefined) {
      status.textContent = "The link is damaged or too long. Ask for it again, or for the scenario as a file.";
      return checked.resolve();
    }
    acceptButton.addEventListener("click", () => {
      end();
      onAccept(spec, title.textContent);
    });
    const title = make("p", { class: "ask-headline" });
    const changed = make("p");
    container.prepend(title, changed);
    container.append(make("p", {}, acceptButton), renderScenarioText(spec));
    const baseline = baselineSpec(spec);
    stop = engine.ask({ kind: "settings", asked: baseline }, (answer) => {
      if (answer.kind === "refused")
        status.replaceChildren("The scenario in the link is invalid:", renderProblems(answer.problems));
      checked.resolve();
      if (answer.kind !== "settings") return;
      title.textContent = answer.title;
      const changes = formatChanges(listChanges(restoreState(baselineState(baseline, answer), spec)));
      changed.textContent = changes === "" ? "" : `${changes}.`;
      const reason = checkLinkLimits(answer);
      status.textContent = reason ?? "This scenario came from a link. Nothing has been simulated yet.";
      acceptButton.disabled = reason !== undefined;
      // A short page could not otherwise scroll it to the top.
      container.style.minHeight = "100vh";
      container.scrollIntoView({ block: "start" });
    });
  });
  const accept = async (): Promise<boolean> => {
    await checked.promise;
    if (isEnded || acceptButton.disabled) return false;
    acceptButton.click();
    return true;
  };
  return { end, accept };
}

function renderScenarioText({ scenario, set = [], seed }: RunSpec): HTMLElement {
  const changes = [...set, ...(seed === undefined ? [] : [`seed=${seed}`])];
  const text = make("pre", { class: "ask-text", tabindex: "0" }, make("code", {}, scenario));
  const list = changes.map((change) => make("li", {}, make("code", {}, change)));
  const overrideList = list.length === 0 ? [] : [make("p", {}, "With these changes:"), make("ul", {}, ...list)];
  return make("details", {}, make("summary", {}, "The scenario as text"), text, ...overrideList);
}
