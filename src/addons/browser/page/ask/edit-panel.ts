/** The part of the what-if panel in which the scenario is edited as text. */
import { button, make } from "../dom.ts";
import { DEFAULT_SCENARIO_NAME, type Engine, type RunSpec } from "../messages.ts";
import { fetchResponse, findProblems } from "../requests.ts";
import { ScenarioEditor } from "./scenario-editor.ts";

export interface EditPanel {
  readonly element: HTMLElement;
  /** Follows a change of the controls. */
  readonly show: (spec: RunSpec) => void;
}

/** @param onEdited receives a valid scenario that replaces the present one */
export function createEditPanel(engine: Engine, spec: RunSpec, onEdited: (spec: RunSpec) => void): EditPanel {
  const editor = new ScenarioEditor(spec.name ?? DEFAULT_SCENARIO_NAME, async (scenario) => {
    const { name, files, seeds, protocols } = spec;
    const edited = {
      scenario,
      ...(name && { name }),
      ...(files && { files }),
      ...(seeds && { seeds }),
      ...(protocols && { protocols }),
    };
    const problems = await findProblems(engine, edited);
    if (problems.length === 0) onEdited(edited);
    return problems;
  });
  const load = async (): Promise<void> => {
    const asked = spec;
    const { scenario } = (await fetchResponse(engine, { kind: "text", asked }, "text"))!;
    if (asked !== spec) return;
    editor.text = scenario;
    outdated.hidden = true;
  };
  // Edits are never dropped unasked.
  const outdated = make(
    "p",
    { class: "ask-soft", hidden: "" },
    "The controls have changed since you edited this text. ",
    button("Discard the edits", load),
  );
  const summary = make("summary", {}, "Edit the scenario");
  const element = make("details", { class: "ask-along ask-edit" }, summary, outdated, editor.element);
  const refresh = (): void => {
    if (element.open && !editor.isEdited) void load();
  };
  element.addEventListener("toggle", refresh);
  return {
    element,
    show: (next) => {
      spec = next;
      outdated.hidden = !editor.isEdited;
      refresh();
    },
  };
}
