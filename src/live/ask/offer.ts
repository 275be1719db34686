/** Previews a scenario from a shared link, and simulates it only after confirmation. */
import { dress, make } from "../dom.ts";
import type { Asked, Engine } from "../messages.ts";
import { changeWords } from "./difference.ts";
import { askedIn, tooMuch } from "./link.ts";
import { asItIs, changesIn, restored, unmoved } from "./state.ts";
import { STYLE } from "./style.ts";

/**
 * Shows the scenario in `hash` (`location.hash`).
 * @param onAccept called if the user chooses to simulate it
 * @returns a function that removes the preview
 */
export function offerLinked(
  place: HTMLElement,
  engine: Engine,
  hash: string,
  onTaken: (asked: Asked) => void,
): () => void {
  dress(STYLE);
  place.classList.add("ask");
  const said = make("p", { role: "status" }, "The link brings a scenario, which is being read …");
  place.append(said);
  let stop: (() => void) | undefined;
  let isEnded = false;
  const end = () => {
    isEnded = true;
    stop?.();
    place.classList.remove("ask");
    place.style.minHeight = "";
    place.replaceChildren();
  };
  void askedIn(hash).then((asked) => {
    if (isEnded) return;
    if (asked === undefined) {
      said.textContent = "The link is damaged or too long. Ask for it again, or for the scenario as a file.";
      return;
    }
    const take = make("button", { type: "button", disabled: "" }, "Simulate it");
    take.addEventListener("click", () => {
      end();
      onTaken(asked);
    });
    const title = make("p", { class: "ask-headline" });
    const changed = make("p");
    place.prepend(title, changed);
    place.append(make("p", {}, take), textsOf(asked));
    const own = unmoved(asked);
    stop = engine.ask({ kind: "settings", asked: own }, (answer) => {
      if (answer.kind === "refused")
        said.textContent = `The link brings a scenario that is not right: ${answer.problems.join(" ")}`;
      if (answer.kind !== "settings") return;
      title.textContent = answer.title;
      const changes = changeWords(changesIn(restored(asItIs(own, answer), asked)));
      changed.textContent = changes === "" ? "" : `${changes}.`;
      const reason = tooMuch(answer);
      said.textContent = reason ?? "A link brought this scenario. Nothing has been simulated yet.";
      take.disabled = reason !== undefined;
      // A short page could not otherwise scroll it to the top.
      place.style.minHeight = "100vh";
      place.scrollIntoView({ block: "start" });
    });
  });
  return end;
}

function textsOf({ scenario, set = [], seed }: Asked): HTMLElement {
  const changes = [...set, ...(seed === undefined ? [] : [`seed=${seed}`])];
  const text = make("pre", { class: "ask-text", tabindex: "0" }, make("code", {}, scenario));
  const list = changes.map((change) => make("li", {}, make("code", {}, change)));
  const also = list.length === 0 ? [] : [make("p", {}, "With these changes:"), make("ul", {}, ...list)];
  return make("details", {}, make("summary", {}, "The scenario as text"), text, ...also);
}
