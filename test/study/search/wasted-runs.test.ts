// What a search reads from its runs, so that it starts none that can change nothing.
import { expect, it } from "vitest";
import { longerWarmupUs } from "../../../src/study/search/run-lengths.ts";
import { runText } from "../../support/scenarios.ts";

const unfinished = (values = {}) => ({ code: "startup-unfinished", level: "warning", values });
const congestion = { code: "congestion", level: "warning", values: {} };

it.each([
  ["is slow", [unfinished()], 8],
  ["congests the channel", [unfinished(), congestion], 2],
  ["has stalled", [unfinished({ isStalled: true })], 1],
])("lengthens the warm-up of a start-up that %s", (_, diagnostics, multiple) => {
  const grow = (us) => {
    const longerUs = longerWarmupUs({ warmupUs: 1 }, us, { diagnostics: [diagnostics] });
    return longerUs === undefined ? us : grow(longerUs);
  };
  expect(grow(1)).toBe(multiple);
});

it.each([
  ["complete", 0],
  ["line", 2],
])("counts the nodes in each of a protocol's own MAC modes, on the topology %s", (topology, relays) => {
  let figures: unknown;
  const text = `duration: 1 min
nodes: { count: 4 }
topology: ${topology}
radio: { kind: ieee802154, listening: lpl }
sensor: vibration
protocols: { send-all: { radio: { leaves: sleepy-leaf } } }`;
  runText(text, [], { onSearchFigures: (own) => (figures = own) });
  expect(figures).toMatchObject({ listeningNodes: relays, leavesNodes: 4 - relays });
});
