/** Explains a violated invariant by the faults before it, the nodes' states and the last events. */
import { US_PER_S } from "../../../models/base/units.ts";
import { truncate } from "../../../reports/terminal-text.ts";
import type { NodeState, PlainData } from "../../../sim/host.ts";
import { copyCheckedState } from "../../../sim/node/checked-state.ts";
import { describeFaults } from "../../run/result/fault-descriptions.ts";
import type { BuiltScenario } from "../../run/setup/build.ts";
import type { DrawnFault } from "../../run/site/drawn-fault.ts";
import { parseTimeUs } from "../../scenario/quantity.ts";
import type { Finding } from "./incident-survey.ts";
import type { Inquiry } from "./run-recorder.ts";
import type { SequenceQuery } from "./sequence.ts";
import { MAX_PARTICIPANTS } from "./sequence-steps.ts";

/** Our choices: together about one screen. */
const SHOWN = { faults: 5, states: 9, stateChars: 200, steps: 30 } as const;

/** Asks for the faults and states at a violation: the states that `check` saw, or else that of its node just afterwards. */
export function violationInquiry(built: BuiltScenario, finding: Finding): Inquiry {
  const { atUs, sentence } = finding;
  const node = finding.node!;
  const { untilUs } = finding.window!;
  const explain: Inquiry["explain"] = (_, world) => {
    const { name, isGateway } = world.spec.nodes[node];
    const own = () => ({ name, address: node, isGateway, state: copyCheckedState(world.protocolNode(node)!) });
    const states = finding.states ?? (world.ledger.isUp(node) ? [own()] : []);
    const lines = sortByLikeness(states, node)
      .slice(0, SHOWN.states)
      .map((state) => `State of ${state.name}: ${truncate(formatState(state.state), SHOWN.stateChars)}`);
    const rest = states.length > lines.length ? [`--json has the states of all ${states.length} nodes.`] : [];
    const sentences = [sentence, ...describeLatestFaults(built, atUs), ...lines, ...rest];
    return { beginUs: atUs, node, sentences, states };
  };
  return { fromUs: atUs, untilUs, explain };
}

/** Selects the last events before a violation: all nodes' if a diagram has room for them, or else those of its node. */
export function violationSequence({ world: { nodes } }: BuiltScenario, { node, window }: Finding): SequenceQuery {
  const { name } = nodes[node!];
  const scope = nodes.length > MAX_PARTICIPANTS ? { node: name } : { participants: [name] };
  return { ...window!, ...scope, maxSteps: SHOWN.steps, keepsOnlyEnd: true };
}

/** Of the faults that had begun, describes those that ended last. */
function describeLatestFaults({ faults = [], world: { durationUs } }: BuiltScenario, atUs: number): readonly string[] {
  const endUs = (fault: DrawnFault) =>
    fault.for === undefined ? durationUs : parseTimeUs(fault.at) + parseTimeUs(fault.for);
  const begun = faults.filter(({ at }) => parseTimeUs(at) <= atUs).sort((a, b) => endUs(a) - endUs(b));
  const count = begun.length > SHOWN.faults ? [`These are the last of ${begun.length} faults until then.`] : [];
  return [...describeFaults(begun.slice(-SHOWN.faults), durationUs / US_PER_S), ...count];
}

/** Puts a node first, then those that share its rarest values: a second leader thus shows among a thousand followers. */
function sortByLikeness(states: readonly NodeState[], node: number): readonly NodeState[] {
  const fields = states.map(({ state }) => {
    const members = typeof state === "object" && state !== null ? Object.entries(state) : [state];
    return new Set(members.map(formatState));
  });
  const scores = states.map(({ address }) => Number(address === node));
  for (const field of fields[scores.indexOf(1)] ?? []) {
    const sharing = [...states.keys()].filter((at) => fields[at].has(field));
    for (const at of sharing) scores[at] += 1 / sharing.length;
  }
  return [...states.keys()].sort((a, b) => scores[b] - scores[a]).map((at) => states[at]);
}

function formatState(state: PlainData): string {
  return JSON.stringify(state ?? null, (_, value) => {
    if (value instanceof Uint8Array || value instanceof Set || value instanceof Map) return [...value];
    return typeof value === "number" && !Number.isFinite(value) ? String(value) : value;
  });
}
