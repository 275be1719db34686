/** The what-if panel: controls for a scenario's settings, and the simulated effect of changing them. */

import { addStyleSheet, button, make } from "../dom.ts";
import type { Engine, FaultEntry, RunSpec } from "../messages.ts";
import { ComparisonScheduler } from "./comparison-scheduler.ts";
import { createControls } from "./controls.ts";
import { createResultView, type OnScene } from "./result-view.ts";
import { createSharePanel } from "./share-panel.ts";
import { WHAT_IF_STYLE } from "./style.ts";
import {
  baselineSpec,
  baselineState,
  countSeeds,
  listChanges,
  type NodePosition,
  restoreState,
  toRunSpec,
  type WhatIfState,
  withFaults,
  withPositions,
  withStep,
} from "./what-if-state.ts";

// Scroll anchoring: keeps a control under the user's finger while the animation above it changes height.

const ANCHOR_EVENTS = ["pointerdown", "click", "input"] as const;
/** A touch that starts scrolling fires `pointercancel`. */
const RELEASE_EVENTS = ["wheel", "pointercancel", "keydown"] as const;

interface Anchor {
  readonly element: Element;
  /** Distance from the top of the viewport, px. */
  readonly top: number;
  /** Scroll position at that time, px. */
  readonly scrolled: number;
}

/**
 * Keeps the last touched control at its viewport position until the user touches something else or scrolls. Native scroll anchoring fails
 * when the content above is replaced.
 * @param controls CSS selector of the controls
 * @returns a function that stops anchoring
 */
function anchorTouchedControl(container: HTMLElement, controls: string): () => void {
  const abort = new AbortController();
  const listenerOptions = { capture: true, passive: true, signal: abort.signal };
  const { style } = document.documentElement;
  let anchor: Anchor | undefined;
  const setAnchor = (element: Element | null, top = element?.getBoundingClientRect().top ?? 0) => {
    anchor = element === null ? undefined : { element, top, scrolled: scrollY };
    // Native anchoring would move it twice.
    style.overflowAnchor = anchor === undefined ? "" : "none";
  };
  const onTouch = ({ target }: Event) => {
    setAnchor(target instanceof Element && container.contains(target) ? target.closest(controls) : null);
  };
  const release = () => setAnchor(null);
  const restorePosition = () => {
    if (anchor === undefined) return;
    const driftPx = anchor.element.getBoundingClientRect().top - anchor.top;
    if (Math.abs(driftPx) < 1) return;
    scrollBy({ top: driftPx, behavior: "instant" });
    setAnchor(anchor.element, anchor.top);
  };
  /** Follows scrolling by the user or a screen reader. */
  const onScroll = () => {
    if (anchor === undefined) return;
    const movedPx = scrollY - anchor.scrolled;
    // Moving up and ending at the bottom is the browser's doing: the page has become shorter.
    const isClamped = movedPx < 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 1;
    setAnchor(anchor.element, anchor.top - (isClamped ? 0 : movedPx));
  };
  for (const touch of ANCHOR_EVENTS) document.addEventListener(touch, onTouch, listenerOptions);
  for (const leave of RELEASE_EVENTS) document.addEventListener(leave, release, listenerOptions);
  document.addEventListener("scroll", onScroll, listenerOptions);
  const resized = new ResizeObserver(restorePosition);
  for (const element of [document.body, container]) resized.observe(element);
  return () => {
    release();
    abort.abort();
    resized.disconnect();
  };
}

/** Delay from the last input to simulation. Our choice: too short to notice. */
const DEBOUNCE_MS = 250;

/** Handle of a mounted panel. Calling it unmounts the panel. */
export interface WhatIfPanel {
  (): void;
  /** Simulates with new node positions, in node order, and any added gateways. */
  readonly setPositions: (nodes: readonly NodePosition[]) => void;
  /**
   * Simulates with other faults.
   * @param before the previous faults
   */
  readonly setFaults: (faults: readonly FaultEntry[], before: readonly FaultEntry[]) => void;
}

type StateUpdate = (state: WhatIfState) => WhatIfState;

/**
 * Mounts the panel and starts simulating the baseline.
 * @param onSpec called after each change, to update the animation
 * @param onScene enables "Watch" buttons for missed alarms
 */
export function mountWhatIfPanel(
  container: HTMLElement,
  engine: Engine,
  initialSpec: RunSpec,
  onSpec?: (baseSpec: RunSpec) => void,
  onScene?: OnScene,
): WhatIfPanel {
  addStyleSheet(WHAT_IF_STYLE);
  container.classList.add("ask");
  const status = make("p", { role: "status" }, "Loading the scenario …");
  container.append(status);
  let panel: ReturnType<typeof startPanel> | undefined;
  /** Changes made before the settings arrived. */
  const pendingUpdates: StateUpdate[] = [];
  const scheduler = new ComparisonScheduler(engine, () => panel?.show());
  const spec = baselineSpec(initialSpec);
  const stop = engine.ask({ kind: "settings", asked: spec }, (answer) => {
    if (answer.kind === "refused") status.textContent = answer.problems.join(" ");
    if (answer.kind !== "settings") return;
    status.remove();
    const baseline = baselineState(spec, answer);
    panel = startPanel(container, baseline, restoreState(baseline, initialSpec), scheduler, onSpec, onScene);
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
  onSpec?: (spec: RunSpec) => void,
  onScene?: OnScene,
) {
  /** Shown while the current state is rejected. */
  let lastValid = baseline;
  let debounce: ReturnType<typeof setTimeout> | undefined;
  const view = createResultView(baseline.asked.unlike, onScene);
  const sharing = createSharePanel();
  const controls = createControls(baseline.adjustable.settings, (setting, step) => {
    view.follow(setting);
    change(withStep(state, setting, step));
  });
  const undoButton = button("Undo all changes", () => change(baseline));

  const show = () => {
    const now = scheduler.progressFor(toRunSpec(state));
    if (now.update !== undefined) lastValid = state;
    const shown = now.problems.length > 0 ? lastValid : state;
    controls.show(state);
    undoButton.hidden = listChanges(state).length === 0;
    view.show({
      changes: listChanges(shown),
      progress: scheduler.progressFor(toRunSpec(shown)),
      seeds: countSeeds(baseline.asked),
      refused: now.problems.length > 0 ? { changes: listChanges(state), problems: now.problems } : undefined,
    });
    sharing.show(state, now.update?.digests);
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
    end: () => {
      clearTimeout(debounce);
      stopAnchoring();
    },
    change: (update: StateUpdate) => change(update(state)),
  };
}
