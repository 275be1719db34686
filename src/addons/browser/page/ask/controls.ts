/** Sliders, radio buttons and drop-down lists for the what-if settings. */
import { make } from "../dom.ts";
import type { AdjustableSetting } from "../messages.ts";
import { dropCommonPrefix } from "./change-text.ts";
import { isSettingVisible, type WhatIfState } from "./what-if-state.ts";

export interface SettingControls {
  readonly element: HTMLElement;
  /** Displays the chosen steps and hides settings that do not apply. */
  readonly show: (state: WhatIfState) => void;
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
export function createControls(settings: readonly AdjustableSetting[], onMove: OnMove): SettingControls {
  const controls = settings.map((setting, i) => {
    const move = (step: number) => onMove(i, step);
    if (setting.isOrdered) return createSlider(setting, move);
    return setting.steps.length === 2 ? createRadioPair(setting, move) : createSelect(setting, move);
  });
  // The result panel uses the same CSS order to sit below a control.
  for (const [i, control] of controls.entries()) control.element.style.order = String(i);
  return {
    element: make("div", { class: "ask-settings" }, ...controls.map((control) => control.element)),
    show: (state) => {
      for (const [i, control] of controls.entries()) {
        control.element.hidden = !isSettingVisible(state, i);
        control.show(state.stepIndices[i]);
      }
    },
  };
}

function renderExplanation({ about }: AdjustableSetting): readonly HTMLElement[] {
  return about === undefined ? [] : [make("small", { class: "ask-about" }, about)];
}

/** A label must not break between a number and its unit. */
const SPACE_AFTER_NUMBER = /(?<=\d) /g;

function createSlider(setting: AdjustableSetting, move: (step: number) => void): Control {
  const { name, steps, own } = setting;
  const value = make("output");
  const first = steps[0].label;
  const last = steps.at(-1)!.label;
  // Shortened, since the value above shows the full label.
  const [minLabel, defaultLabel, maxLabel] = [
    dropCommonPrefix(first, last),
    `baseline: ${dropCommonPrefix(steps[own].label, own === 0 ? last : first)}`,
    dropCommonPrefix(last, first),
  ].map((text) => make("small", {}, text.replace(SPACE_AFTER_NUMBER, "\u00a0")));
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
      ...renderExplanation(setting),
      input,
      make("span", { class: "ask-ends", "aria-hidden": "true" }, minLabel, defaultLabel, maxLabel),
    ),
    show: (step) => {
      const { label } = steps[step];
      input.value = String(step);
      input.setAttribute("aria-valuetext", step === own ? label : `${label}; baseline: ${steps[own].label}`);
      value.textContent = label;
      defaultLabel.hidden = step === own;
    },
  };
}

/** For unique group names. */
let radioGroupCount = 0;

function createRadioPair({ name, steps }: AdjustableSetting, move: (step: number) => void): Control {
  const group = `ask-${++radioGroupCount}`;
  const inputs = steps.map((_, step) => {
    const input = make("input", { type: "radio", name: group });
    input.addEventListener("change", () => move(step));
    return input;
  });
  const choices = steps.map(({ label }, step) => make("label", {}, inputs[step], label));
  return {
    element: make("fieldset", { class: "ask-setting" }, make("legend", {}, name), ...choices),
    show: (step) => {
      inputs[step].checked = true;
    },
  };
}

function createSelect({ name, steps, own }: AdjustableSetting, move: (step: number) => void): Control {
  const select = make("select");
  select.append(...steps.map(({ label }, step) => make("option", {}, step === own ? `${label} (baseline)` : label)));
  select.addEventListener("change", () => move(select.selectedIndex));
  return {
    element: make("label", { class: "ask-setting" }, make("b", {}, name), select),
    show: (step) => {
      select.selectedIndex = step;
    },
  };
}
