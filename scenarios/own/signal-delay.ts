/** Rules for a flood: distant nodes forward first, and nearer ones stay silent once they hear a copy. */
import { defineRules, type RuleFrame, type RuleNode } from "resonance-sim/models";

interface State {
  /** Forwards that wait, earliest first. */
  held: { frame: RuleFrame; dueUs: number; copies: number }[];
}

function waitForNext({ state, setTimer, clockUs }: RuleNode<State>): void {
  const [next] = state.held.sort((a, b) => a.dueUs - b.dueUs);
  if (next) setTimer(next.dueUs - clockUs());
}

export default defineRules({
  summary: "The weaker an event's signal, the sooner a node forwards it. Further copies cancel the forward.",
  parameters: {
    wait: { type: "quantity", dimension: "time", doc: "The longest delay.", default: "1 s" },
    copies: { type: "integer", doc: "Copies that cancel a forward, with the first.", minimum: 2, default: 2 },
    weakest: { type: "number", doc: "The RSSI without delay, in dBm.", default: -95 },
    span: {
      type: "number",
      doc: "How much stronger the signal is at the longest delay, in dB.",
      minimum: 1,
      default: 20,
    },
  },
  state: (): State => ({ held: [] }),

  outgoing(frame, node, { wait, weakest, span }) {
    // The node's own events do not wait.
    if (frame.from === undefined) return node.send(frame);
    // The RSSI comes in whole dBm, so a random fraction breaks ties.
    const marginDb = (node.signalStrengthDbm(frame.from) ?? weakest) - weakest + node.random();
    node.state.held.push({ frame, dueUs: node.clockUs() + wait * Math.min(1, marginDb / span), copies: 1 });
    waitForNext(node);
  },

  incoming(frame, node) {
    for (const one of node.state.held)
      if (one.frame.origin === frame.origin && one.frame.timestampMs === frame.timestampMs) one.copies++;
    node.accept(frame);
  },

  onTimer(nowUs, node, { copies }) {
    const due = node.state.held.filter(({ dueUs }) => dueUs <= nowUs);
    node.state.held = node.state.held.slice(due.length);
    for (const one of due) if (one.copies < copies) node.send(one.frame);
    waitForNext(node);
  },
});
