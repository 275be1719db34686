/** The what-if panel: controls for a scenario's settings, and the simulated effect of changing them. */
import { button, addStyleSheet, make } from "../dom.ts";
import type { RunSpec, Engine, FaultEntry } from "../messages.ts";
import { createResultView, type OnScene } from "./answer-view.ts";
import { createControls } from "./controls.ts";
import { latestUpdate } from "./course.ts";
import { anchorTouchedControl } from "./hold.ts";
import { ComparisonScheduler } from "./questions.ts";
import {
  baselineState,
  toRunSpec,
  listChanges,
  moved,
  type NodePosition,
  restoreState,
  type WhatIfState,
  baselineSpec,
  withFaults,
  withPositions,
} from "./state.ts";
import { WHAT_IF_STYLE } from "./style.ts";
import { createSharePanel } from "./take-along.ts";

/** Delay from the last input to simulation. Our choice: too short to notice. */
const DEBOUNCE_MS = 250;

/** Handle of a mounted panel. Calling it unmounts the panel. */
export interface WhatIfPanel {
  (): void;
  /** Simulates with new node positions, in node order, and any added gateways. */
  readonly place: (nodes: readonly NodePosition[]) => void;
  /**
   * Simulates with other faults.
   * @param before the previous faults
   */
  readonly strike: (faults: readonly FaultEntry[], before: readonly FaultEntry[]) => void;
}

type StateUpdate = (state: WhatIfState) => WhatIfState;

/**
 * Mounts the panel and starts simulating the baseline.
 * @param onAsked called after each change, to update the animation
 * @param onScene enables "Watch" buttons for missed alarms
 */
export function mountWhatIfPanel(
  place: HTMLElement,
  engine: Engine,
  given: RunSpec,
  onAsked?: (asked: RunSpec) => void,
  onScene?: OnScene,
): WhatIfPanel {
  addStyleSheet(WHAT_IF_STYLE);
  place.classList.add("ask");
  const status = make("p", { role: "status" }, "The scenario is being read …");
  place.append(status);
  let panel: ReturnType<typeof startPanel> | undefined;
  /** Changes made before the settings arrived. */
  const pendingUpdates: StateUpdate[] = [];
  const scheduler = new ComparisonScheduler(engine, () => panel?.show());
  const asked = baselineSpec(given);
  const stop = engine.ask({ kind: "settings", asked }, (answer) => {
    if (answer.kind === "refused") status.textContent = answer.problems.join(" ");
    if (answer.kind !== "settings") return;
    status.remove();
    const own = baselineState(asked, answer);
    panel = startPanel(place, { own, first: restoreState(own, given) }, scheduler, { onAsked, onScene });
    for (const change of pendingUpdates.splice(0)) panel.change(change);
  });
  // Start simulating without waiting for the settings.
  scheduler.schedule(...(asked === given ? [asked] : [given, asked]));
  const end = () => {
    stop();
    panel?.end();
    scheduler.schedule();
    place.classList.remove("ask");
    place.replaceChildren();
  };
  const change = (update: StateUpdate) => {
    if (panel === undefined) pendingUpdates.push(update);
    else panel.change(update);
  };
  return Object.assign(end, {
    place: (nodes: readonly NodePosition[]) => change((state) => withPositions(state, nodes)),
    strike: (faults: readonly FaultEntry[], before: readonly FaultEntry[]) =>
      change((state) => withFaults(state, faults, before)),
  });
}

interface Callbacks {
  readonly onAsked: ((asked: RunSpec) => void) | undefined;
  readonly onScene: OnScene | undefined;
}

interface InitialStates {
  /** The unchanged scenario. */
  readonly own: WhatIfState;
  /** With the changes it was opened with. */
  readonly first: WhatIfState;
}

function startPanel(place: HTMLElement, { own, first }: InitialStates, scheduler: ComparisonScheduler, { onAsked, onScene }: Callbacks) {
  let state = first;
  /** Shown while the current state is rejected. */
  let lastValid = own;
  let debounce: ReturnType<typeof setTimeout> | undefined;
  const view = createResultView(own.asked.unlike, onScene);
  const sharing = createSharePanel();
  const controls = createControls(own.shown.settings, (setting, step) => {
    view.follow(setting);
    change(moved(state, setting, step));
  });
  const undoButton = button("Undo all changes", () => change(own));

  const show = () => {
    const now = scheduler.progressFor(toRunSpec(state));
    if (latestUpdate(now) !== undefined) lastValid = state;
    const shown = now.problems.length > 0 ? lastValid : state;
    controls.show(state);
    undoButton.hidden = listChanges(state).length === 0;
    view.show({
      changes: listChanges(shown),
      now: scheduler.progressFor(toRunSpec(shown)),
      before: scheduler.progressFor(own.asked),
      refused: now.problems.length > 0 ? { changes: listChanges(state), problems: now.problems } : undefined,
    });
    sharing.show(state, latestUpdate(now)?.digests);
  };
  const change = (next: WhatIfState) => {
    state = next;
    clearTimeout(debounce);
    debounce = setTimeout(() => {
      scheduler.schedule(toRunSpec(state), own.asked);
      onAsked?.(toRunSpec(state));
      show();
    }, DEBOUNCE_MS);
    show();
  };

  place.append(controls.element, undoButton, view.element, sharing.element);
  const stopAnchoring = anchorTouchedControl(place, ".ask-setting");
  show();
  return {
    show,
    end: () => {
      clearTimeout(debounce);
      stopAnchoring();
    },
    change: (update: StateUpdate) => change(update(state)),
  };
}
