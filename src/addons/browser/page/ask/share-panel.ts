/** Panel for reproducing a result elsewhere: scenario text, shell command and link. */
import { make, saveButton } from "../dom.ts";
import { DEFAULT_SCENARIO_NAME, type RunSpec } from "../messages.ts";
import { readPageFile } from "../page-files.ts";
import { encodeShareLink, listForeignFiles } from "./share-link.ts";
import { toRunSpec, toShellCommand, type WhatIfState } from "./what-if-state.ts";

export interface SharePanel {
  readonly element: HTMLElement;
  /** @param digests of the first seed by protocol, once known */
  readonly show: (state: WhatIfState, digests?: { readonly [protocol: string]: string }) => void;
}

/** @param baseline the scenario without changes, which the command adds */
export function createSharePanel(baseline: RunSpec): SharePanel {
  const { name = DEFAULT_SCENARIO_NAME, scenario, files = {} } = baseline;
  let state: WhatIfState | undefined;
  /** Computed in advance: some browsers allow copying only during the click. */
  let link: string | undefined;
  const command = make("code");
  const about = make("p", {}, formatInstructions(name, Object.keys(files)));
  const linkButton = copyButton("Copy a link", () => link!);
  const linkNote = make("p", { class: "ask-soft" });
  const digestList = make("pre", { tabindex: "0" });
  const digestNote = make(
    "p",
    { class: "ask-soft" },
    "With run in place of sweep, and --full in place of --seeds and its number, the command prints these digests.",
  );
  const digestDetails = make("details", {}, make("summary", {}, "Digests of the first seed"), digestNote, digestList);
  const summary = make("summary", {}, "Reproduce in a terminal, or share");
  const commandButton = copyButton("Copy", () => command.textContent, command);
  const commandBox = make("div", { class: "command" }, make("pre", { tabindex: "0" }, command), commandButton);
  const saveButtons = Object.entries({ [name]: scenario, ...files }).map(([file, text]) =>
    saveButton(file, () => text),
  );
  const scenarioButton = copyButton("Copy the scenario", () => scenario);
  const buttons = make("p", { class: "ask-buttons" }, ...saveButtons, scenarioButton, linkButton);

  const showLink = async (shown: WhatIfState) => {
    const fragment = await encodeShareLink(toRunSpec(shown), readPageFile);
    const foreign = fragment === undefined ? await listForeignFiles(baseline, readPageFile) : [];
    if (state !== shown) return;
    link = fragment && location.href.replace(/#.*$/, "") + fragment;
    linkButton.hidden = link === undefined;
    linkNote.textContent = formatLinkNote(foreign, link);
  };
  return {
    element: make("details", { class: "ask-along" }, summary, about, commandBox, digestDetails, buttons, linkNote),
    show: (next, digests) => {
      digestDetails.hidden = Object.keys(digests ?? {}).length === 0;
      digestList.textContent = Object.entries(digests ?? {})
        .map((entry) => entry.join("  "))
        .join("\n");
      if (next === state) return;
      state = next;
      command.textContent = toShellCommand(next);
      void showLink(next);
    },
  };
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
