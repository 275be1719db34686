/** The what-if panel: controls for a scenario's settings, and the simulated effect of changing them. */
import { button, dress, make } from "../dom.ts";
import type { Asked, Engine, FaultEntry } from "../messages.ts";
import { createAnswerView, type OnScene } from "./answer-view.ts";
import { createControls } from "./controls.ts";
import { latest } from "./course.ts";
import { holdTouched } from "./hold.ts";
import { Questions } from "./questions.ts";
import {
  asItIs,
  askedIn,
  changesIn,
  moved,
  type Placed,
  restored,
  type State,
  unmoved,
  withFaults,
  withPlaces,
} from "./state.ts";
import { STYLE } from "./style.ts";
import { createTakeAlong } from "./take-along.ts";

/** Delay from the last input to simulation. Our choice: too short to notice. */
const REST_MS = 250;

/** Handle of a mounted panel. Calling it unmounts the panel. */
export interface Asking {
  (): void;
  /** Simulates with new node positions, in node order, and any added gateways. */
  readonly place: (nodes: readonly Placed[]) => void;
  /**
   * Simulates with other faults.
   * @param before the previous faults
   */
  readonly strike: (faults: readonly FaultEntry[], before: readonly FaultEntry[]) => void;
}

type Changing = (state: State) => State;

/**
 * Mounts the panel and starts simulating the baseline.
 * @param onAsked called after each change, to update the animation
 * @param onScene enables "Watch" buttons for missed alarms
 */
export function mountAsk(
  place: HTMLElement,
  engine: Engine,
  given: Asked,
  onAsked?: (asked: Asked) => void,
  onScene?: OnScene,
): Asking {
  dress(STYLE);
  place.classList.add("ask");
  const said = make("p", { role: "status" }, "The scenario is being read …");
  place.append(said);
  let begun: ReturnType<typeof begin> | undefined;
  /** Changes made before the settings arrived. */
  const early: Changing[] = [];
  const questions = new Questions(engine, () => begun?.show());
  const asked = unmoved(given);
  const stop = engine.ask({ kind: "settings", asked }, (answer) => {
    if (answer.kind === "refused") said.textContent = answer.problems.join(" ");
    if (answer.kind !== "settings") return;
    said.remove();
    const own = asItIs(asked, answer);
    begun = begin(place, { own, first: restored(own, given) }, questions, { onAsked, onScene });
    for (const change of early.splice(0)) begun.change(change);
  });
  // Start simulating without waiting for the settings.
  questions.want(...(asked === given ? [asked] : [given, asked]));
  const end = () => {
    stop();
    begun?.end();
    questions.want();
    place.classList.remove("ask");
    place.replaceChildren();
  };
  const change = (how: Changing) => {
    if (begun === undefined) early.push(how);
    else begun.change(how);
  };
  return Object.assign(end, {
    place: (nodes: readonly Placed[]) => change((state) => withPlaces(state, nodes)),
    strike: (faults: readonly FaultEntry[], before: readonly FaultEntry[]) =>
      change((state) => withFaults(state, faults, before)),
  });
}

interface Hearers {
  readonly onAsked: ((asked: Asked) => void) | undefined;
  readonly onScene: OnScene | undefined;
}

interface Begun {
  /** The unchanged scenario. */
  readonly own: State;
  /** With the changes it was opened with. */
  readonly first: State;
}

function begin(place: HTMLElement, { own, first }: Begun, questions: Questions, { onAsked, onScene }: Hearers) {
  let state = first;
  /** Shown while the current state is rejected. */
  let answered = own;
  let resting: ReturnType<typeof setTimeout> | undefined;
  const view = createAnswerView(own.asked.unlike, onScene);
  const along = createTakeAlong();
  const controls = createControls(own.shown.settings, (setting, step) => {
    view.follow(setting);
    change(moved(state, setting, step));
  });
  const back = button("Undo all changes", () => change(own));

  const show = () => {
    const now = questions.courseOf(askedIn(state));
    if (latest(now) !== undefined) answered = state;
    const shown = now.problems.length > 0 ? answered : state;
    controls.show(state);
    back.hidden = changesIn(state).length === 0;
    view.show({
      changes: changesIn(shown),
      now: questions.courseOf(askedIn(shown)),
      before: questions.courseOf(own.asked),
      refused: now.problems.length > 0 ? { changes: changesIn(state), problems: now.problems } : undefined,
    });
    along.show(state, latest(now)?.digests);
  };
  const change = (next: State) => {
    state = next;
    clearTimeout(resting);
    resting = setTimeout(() => {
      questions.want(askedIn(state), own.asked);
      onAsked?.(askedIn(state));
      show();
    }, REST_MS);
    show();
  };

  place.append(controls.element, back, view.element, along.element);
  const letGo = holdTouched(place, ".ask-setting");
  show();
  return {
    show,
    end: () => {
      clearTimeout(resting);
      letGo();
    },
    change: (how: Changing) => change(how(state)),
  };
}
