/** Panel for taking the shown result elsewhere: its files, its command and a link. */
import { type Answer, COLUMNS_TITLE, createAnswer, listing, section } from "../../../../../reports/answer/answer.ts";
import { make, saveButton, setText } from "../dom.ts";
import { type ComparisonSummary, DEFAULT_SCENARIO_NAME, type RunSpec, savedName } from "../messages.ts";
import { readPageFile } from "../page-files.ts";
import { createFileButtons, createResultButtons } from "../result-files.ts";
import { formatChanges } from "./change-text.ts";
import type { ComparisonProgress } from "./comparison-progress.ts";
import { encodeShareLink, listForeignFiles } from "./share-link.ts";
import { describeOrigin, listChanges, toRunSpec, type WhatIfState } from "./what-if-state.ts";

export interface SharePanel {
  readonly element: HTMLElement;
  /** @param state the one whose figures are shown */
  readonly show: (state: WhatIfState, progress: ComparisonProgress) => void;
}

/** Its buttons wait for the figures that they belong to. */
export function createSharePanel(baseline: RunSpec): SharePanel {
  const { name = DEFAULT_SCENARIO_NAME, files = {} } = baseline;
  let state: WhatIfState | undefined;
  let update: ComparisonProgress["update"];
  /** Computed in advance: some browsers allow copying only during the click. */
  let link: string | undefined;
  const command = make("code");
  const instructions = make("p");
  const linkButton = copyButton("Copy a link", () => link!);
  const linkNote = make("p", { class: "ask-soft" });
  const digestList = make("pre", { tabindex: "0" });
  const digestNote = make(
    "p",
    { class: "ask-soft" },
    "With run in place of sweep, and --full in place of --seeds and its number, the command prints these digests.",
  );
  const digestDetails = make("details", {}, make("summary", {}, "Digests of the first seed"), digestNote, digestList);
  const commandButton = copyButton("Copy", () => update!.command, command);
  const commandBox = make("div", { class: "command" }, make("pre", { tabindex: "0" }, command), commandButton);
  let saveScenario = saveButton(name, () => update!.scenario);
  const copyScenario = copyButton("Copy the scenario", () => update!.scenario);
  const resultButtons = createResultButtons(
    name,
    "results",
    () => toAnswer(state!, update!, instructions.textContent),
    () => update!.csv,
  );
  const saving = make("p", { class: "ask-buttons" }, saveScenario, ...createFileButtons(files), ...resultButtons);
  const sharing = make(
    "details",
    {},
    make("summary", {}, "Reproduce in a terminal, or share"),
    instructions,
    commandBox,
    digestDetails,
    make("p", { class: "ask-buttons" }, copyScenario, linkButton),
    linkNote,
  );

  const showName = (saved: string): void => {
    instructions.textContent = formatInstructions(saved, Object.keys(files));
    const former = saveScenario;
    saveScenario = saveButton(saved, () => update!.scenario);
    former.replaceWith(saveScenario);
  };
  const showLink = async (shown: WhatIfState) => {
    const fragment = await encodeShareLink(toRunSpec(shown), readPageFile);
    const foreign = fragment === undefined ? await listForeignFiles(baseline, readPageFile) : [];
    if (state !== shown) return;
    link = fragment && location.href.replace(/#.*$/, "") + fragment;
    linkButton.hidden = link === undefined;
    linkNote.textContent = formatLinkNote(foreign, link);
  };
  return {
    element: make("div", { class: "ask-along" }, saving, sharing),
    show: (next, progress) => {
      update = progress.update;
      if (next !== state) showName(savedName(toRunSpec(next)));
      const digests = Object.entries(update?.digests ?? {});
      digestDetails.hidden = digests.length === 0;
      digestList.textContent = digests.map((entry) => entry.join("  ")).join("\n");
      setText(command, update?.command ?? "…");
      for (const button of [saveScenario, copyScenario, commandButton]) button.disabled = update === undefined;
      for (const button of resultButtons) button.disabled = update === undefined || !progress.isOver;
      if (next === state) return;
      state = next;
      void showLink(next);
    },
  };
}

const CHANGE_NOTE =
  "An arrow starts at the figure before the change. Ratios (×) to that figure are taken on each seed.";

/** All that the panel shows, and what repeats it. */
function toAnswer(state: WhatIfState, update: ComparisonSummary, instructions: string): Answer {
  const { site, table, footnote, sentences, meanings, warnings, derived, command, scenario } = update;
  const changes = formatChanges(listChanges(state));
  return createAnswer({
    title: state.adjustable.title,
    facts: [site],
    // The change is read before the arrows that it explains.
    tables: [
      { ...table, caption: changes || "Baseline", notes: changes === "" ? [footnote] : [CHANGE_NOTE, footnote] },
    ],
    headline: sentences,
    method: describeOrigin(state),
    warnings,
    sections: [
      ...section("columns", COLUMNS_TITLE, meanings),
      ...section("derived", "Derived settings", derived),
      ...section("repeat", "Reproduce in a terminal", [instructions]),
      listing("command", "", [command]),
      listing("scenario", savedName(toRunSpec(state)), [scenario]),
    ],
  });
}

function formatInstructions(name: string, files: readonly string[]): string {
  const filesNote = files.length === 0 ? "" : `, with ${files.join(" and ")} beside it`;
  return `Save the scenario as ${name}${filesNote}. In a clone of resonance-sim, this prints the figures of the finished table:`;
}

/** @param foreign the input files that the page does not carry */
function formatLinkNote(foreign: readonly string[], link: string | undefined): string {
  if (foreign.length > 0) return `A link cannot carry ${foreign.join(" and ")}, which this scenario reads.`;
  if (link === undefined) return "The scenario is too long for a link.";
  if (location.protocol !== "file:") return "";
  const name = decodeURIComponent(location.pathname.split("/").at(-1)!);
  return `This page is a local file, so the link works only on this computer. To share it, also send ${name}. The recipient must append the end of the link, from “#ask=” on, to the file's address.`;
}

/** Creates a copy button. If the clipboard is unavailable, it selects the element `shown` instead. */
function copyButton(label: string, text: () => string, shown?: HTMLElement): HTMLButtonElement {
  const button = make("button", { type: "button" }, label);
  const flashLabel = (word: string) => {
    button.textContent = word;
    setTimeout(() => {
      button.textContent = label;
    }, 2000);
  };
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(text());
      flashLabel("Copied");
    } catch {
      if (shown !== undefined) getSelection()?.selectAllChildren(shown);
      flashLabel(shown === undefined ? "Copying is not allowed here" : "Selected: copy it");
    }
  });
  return button;
}
