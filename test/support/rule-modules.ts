/** Correct and faulty modules of rules, and a small site for them. */

/** Four nodes in a line, with the gateway in the middle. The protocol `lab` uses `rules.ts`. */
export const SITE = `title: Rules under faults
duration: 20 min
nodes: { count: 4 }
topology: line
sensor: { kind: episodes, every: 10 s, baseline: 50 Hz, noise: 3 Hz, episode: { every: 10 min, lasts: 1 min, magnitude: [15 Hz, 20 Hz] } }
encoder: { kind: level-hdc, dimensions: 32, range: [20 Hz, 80 Hz] }
protocols:
  lab: { kind: resonance, threshold: 0.07, heartbeat: 1 min, phase: {}, rules: ./rules.ts }
`;

/** The text of a module with these members. */
export const rulesModule = (members: string) => `import { defineRules } from "resonance-sim/models";
export default defineRules({ summary: "Under test.", ${members} });`;

/** A filter whose body can read `hasGap`, which is true for the first sample after an outage that kept the memory. */
const filter = (body: string) =>
  rulesModule(`state: () => ({ lastUs: 0, sum: 0, isStuck: false }),
  shouldSend({ distance, threshold, skipped }, { state, clockUs, always }) {
    const hasGap = state.lastUs > 0 && clockUs() - state.lastUs > 25e6;
    state.lastUs = clockUs();
    ${body}
  }`);

export const AREA = filter(`state.sum = (skipped === 0 ? 0 : state.sum) + distance;
    always("the area is bounded", !(state.sum > 2.3));
    return state.sum > 0.3;`);

export const MEDIAN = rulesModule(`phaseShift({ leads, strength }) {
    const [sorted, n] = [leads.toSorted((a, b) => a - b), leads.length];
    return n === 0 ? 0 : (strength * (sorted[(n - 1) >> 1] + sorted[n >> 1])) / 2;
  }`);

export const REACHBACK = rulesModule(`phaseShift: ({ leads }) => leads.filter((lead) => lead > 0).sort((a, b) => b - a)
    .reduce((jump, lead) => jump + Math.max(0, Math.min(lead - jump, 0.01 * (1 - lead + jump))), 0)`);

export const RSSI = rulesModule("shouldForward: ({ from }, node) => (node.signalStrengthDbm(from) ?? -200) < -80");

export const STICKS = filter("state.isStuck ||= hasGap; return !state.isStuck && distance > threshold;");
export const NEVER_LOCKS = rulesModule("phaseShift: (_, node) => node.random() - 0.5");
export const NEVER_FORWARDS = rulesModule("shouldForward: () => false");
