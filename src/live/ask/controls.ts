/** Sliders, radio buttons and drop-down lists for the what-if settings. */
import { make } from "../dom.ts";
import type { MovableSetting } from "../messages.ts";
import { withoutStart } from "./difference.ts";
import { isThere, type State } from "./state.ts";

export interface Controls {
  readonly element: HTMLElement;
  /** Displays the chosen steps and hides settings that do not apply. */
  readonly show: (state: State) => void;
}

type OnMove = (setting: number, step: number) => void;

interface Control {
  readonly element: HTMLElement;
  readonly show: (step: number) => void;
}

/**
 * Creates a control for each setting.
 * @param onMove called on every change, also while a slider is dragged
 */
export function createControls(settings: readonly MovableSetting[], onMove: OnMove): Controls {
  const all = settings.map((setting, i) => {
    const move = (step: number) => onMove(i, step);
    if (setting.isOrdered) return slider(setting, move);
    return setting.steps.length === 2 ? switched(setting, move) : list(setting, move);
  });
  // The result panel uses the same CSS order to sit below a control.
  for (const [i, control] of all.entries()) control.element.style.order = String(i);
  return {
    element: make("div", { class: "ask-settings" }, ...all.map((control) => control.element)),
    show: (state) => {
      for (const [i, control] of all.entries()) {
        control.element.hidden = !isThere(state, i);
        control.show(state.chosen[i]!);
      }
    },
  };
}

function aboutOf({ about }: MovableSetting): readonly HTMLElement[] {
  return about === undefined ? [] : [make("small", { class: "ask-about" }, about)];
}

function slider(setting: MovableSetting, move: (step: number) => void): Control {
  const { name, steps, own } = setting;
  const value = make("output");
  const [first, last] = [steps[0]!.label, steps.at(-1)!.label];
  // Shortened, since the value above shows the full label.
  const former = make("small", {}, `it is ${withoutStart(steps[own]!.label, own === 0 ? last : first)}`);
  const [least, most] = [withoutStart(first, last), withoutStart(last, first)].map((end) => make("small", {}, end));
  const input = make("input", {
    type: "range",
    min: "0",
    max: String(steps.length - 1),
    step: "1",
    "aria-label": name,
  });
  input.addEventListener("input", () => move(Number(input.value)));
  return {
    element: make(
      "label",
      { class: "ask-setting" },
      make("span", { class: "ask-name" }, make("b", {}, name), value),
      ...aboutOf(setting),
      input,
      make("span", { class: "ask-ends", "aria-hidden": "true" }, least!, former, most!),
    ),
    show: (step) => {
      const { label } = steps[step]!;
      input.value = String(step);
      input.setAttribute("aria-valuetext", step === own ? label : `${label}; it is ${steps[own]!.label}`);
      value.textContent = label;
      former.hidden = step === own;
    },
  };
}

/** For unique group names. */
let groups = 0;

function switched({ name, steps }: MovableSetting, move: (step: number) => void): Control {
  const group = `ask-${++groups}`;
  const inputs = steps.map((_, step) => {
    const input = make("input", { type: "radio", name: group });
    input.addEventListener("change", () => move(step));
    return input;
  });
  const choices = steps.map(({ label }, step) => make("label", {}, inputs[step]!, label));
  return {
    element: make("fieldset", { class: "ask-setting" }, make("legend", {}, name), ...choices),
    show: (step) => {
      inputs[step]!.checked = true;
    },
  };
}

function list({ name, steps, own }: MovableSetting, move: (step: number) => void): Control {
  const select = make("select");
  select.append(...steps.map(({ label }, step) => make("option", {}, step === own ? `${label} (as it is)` : label)));
  select.addEventListener("change", () => move(select.selectedIndex));
  return {
    element: make("label", { class: "ask-setting" }, make("b", {}, name), select),
    show: (step) => {
      select.selectedIndex = step;
    },
  };
}
