/** The what-if panel: controls for a scenario's settings, and the simulated effect of changing them. */

import { addStyleSheet, button, make } from "../dom.ts";
import type { Engine, FaultEntry, RunSpec } from "../messages.ts";
import { renderProblems } from "../problem-list.ts";
import { ComparisonScheduler } from "./comparison-scheduler.ts";
import { createControls } from "./controls.ts";
import { createResultView, type OnScene } from "./result-view.ts";
import { anchorTouchedControl } from "./scroll-anchor.ts";
import { createSharePanel } from "./share-panel.ts";
import { WHAT_IF_STYLE } from "./style.ts";
import {
  baselineSpec,
  baselineState,
  countSeeds,
  describeOrigin,
  haveSameOverrides,
  listChanges,
  type NodePosition,
  restoreState,
  toRunSpec,
  type WhatIfState,
  withFaults,
  withPositions,
  withStep,
} from "./what-if-state.ts";

/** Delay from the last input to simulation. Our choice: too short to notice. */
const DEBOUNCE_MS = 250;

/** Handle of a mounted panel. Calling it unmounts the panel. */
export interface WhatIfPanel {
  (): void;
  /** The scenario with the controls as they are now, which the listener receives only after a pause. */
  readonly currentSpec: () => RunSpec;
  /** Simulates with new node positions, in node order, and any added gateways. */
  readonly setPositions: (nodes: readonly NodePosition[]) => void;
  /**
   * Simulates with other faults.
   * @param before the previous faults
   */
  readonly setFaults: (faults: readonly FaultEntry[], before: readonly FaultEntry[]) => void;
}

type StateUpdate = (state: WhatIfState) => WhatIfState;

export interface WhatIfListeners {
  /** Called after each change, to update the animation. */
  readonly onSpec?: (spec: RunSpec) => void;
  /** Enables "Watch" buttons for missed alarms. */
  readonly onScene?: OnScene;
}

/** Mounts the panel and starts simulating the baseline. */
export function mountWhatIfPanel(
  container: HTMLElement,
  engine: Engine,
  initialSpec: RunSpec,
  listeners: WhatIfListeners = {},
): WhatIfPanel {
  addStyleSheet(WHAT_IF_STYLE);
  container.classList.add("ask");
  const status = make("div", { role: "status" }, "Loading the scenario …");
  container.append(status);
  let panel: ReturnType<typeof startPanel> | undefined;
  /** Changes made before the settings arrived. */
  const pendingUpdates: StateUpdate[] = [];
  const scheduler = new ComparisonScheduler(engine, () => panel?.show());
  const spec = baselineSpec(initialSpec);
  const stop = engine.ask({ kind: "settings", asked: spec }, (answer) => {
    if (answer.kind === "refused") status.replaceChildren(renderProblems(answer.problems));
    if (answer.kind !== "settings") return;
    status.remove();
    const baseline = baselineState(spec, answer);
    const restored = restoreState(baseline, initialSpec);
    panel = startPanel(container, baseline, restored, scheduler, listeners);
    // A link may lack the settings that its changes inherit from the baseline, and then runs again with them.
    if (!haveSameOverrides(toRunSpec(restored), initialSpec)) panel.change((state) => state);
    for (const change of pendingUpdates.splice(0)) panel.change(change);
  });
  // Start simulating without waiting for the settings.
  scheduler.schedule(initialSpec);
  const end = () => {
    stop();
    panel?.end();
    scheduler.schedule();
    container.classList.remove("ask");
    container.replaceChildren();
  };
  const change = (update: StateUpdate) => {
    if (panel === undefined) pendingUpdates.push(update);
    else panel.change(update);
  };
  return Object.assign(end, {
    currentSpec: () => panel?.currentSpec() ?? initialSpec,
    setPositions: (nodes: readonly NodePosition[]) => change((state) => withPositions(state, nodes)),
    setFaults: (faults: readonly FaultEntry[], before: readonly FaultEntry[]) =>
      change((state) => withFaults(state, faults, before)),
  });
}

/** @param state with the changes that the panel was opened with */
function startPanel(
  container: HTMLElement,
  baseline: WhatIfState,
  state: WhatIfState,
  scheduler: ComparisonScheduler,
  { onSpec, onScene }: WhatIfListeners,
) {
  /** Shown while the current state is rejected. */
  let lastValid = baseline;
  let debounce: ReturnType<typeof setTimeout> | undefined;
  const view = createResultView(describeOrigin(baseline), onScene);
  const sharing = createSharePanel(baseline.asked);
  const controls = createControls(baseline.adjustable.settings, (setting, step) => {
    view.follow(setting);
    change(withStep(state, setting, step));
  });
  const undoButton = button("Undo all changes", () => {
    change(baseline);
    // The button hides itself, and would take the focus with it.
    view.element.focus({ preventScroll: true });
  });

  const show = () => {
    const now = scheduler.progressFor(toRunSpec(state));
    if (now.update !== undefined) lastValid = state;
    const shown = now.problems.length > 0 ? lastValid : state;
    const progress = scheduler.progressFor(toRunSpec(shown));
    controls.show(state);
    undoButton.hidden = listChanges(state).length === 0;
    view.show({
      changes: listChanges(shown),
      progress,
      seeds: countSeeds(baseline.asked),
      refused: now.problems.length > 0 ? { changes: listChanges(state), problems: now.problems } : undefined,
    });
    sharing.show(shown, progress);
  };
  const change = (next: WhatIfState) => {
    state = next;
    clearTimeout(debounce);
    debounce = setTimeout(() => {
      scheduler.schedule(toRunSpec(state));
      onSpec?.(toRunSpec(state));
      show();
    }, DEBOUNCE_MS);
    show();
  };

  container.append(controls.element, undoButton, view.element, sharing.element);
  const stopAnchoring = anchorTouchedControl(container, ".ask-setting");
  show();
  return {
    show,
    currentSpec: () => toRunSpec(state),
    end: () => {
      clearTimeout(debounce);
      stopAnchoring();
    },
    change: (update: StateUpdate) => change(update(state)),
  };
}
