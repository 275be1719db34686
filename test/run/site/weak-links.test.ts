import { expect, it } from "vitest";
import { textsOf } from "../../support/diagnostics.ts";
import { runText } from "../../support/scenarios.ts";

/** The nodes that the weak-link warning names if node-2 has this antenna gain. All nodes are within a few metres. */
const named = (gainDb) =>
  textsOf(
    runText(`
title: Weak links
duration: 10 s
nodes: { count: 3, placement: { kind: line, spacing: 1 m } }
radio: { kind: ieee802154, listening: always-on }
channel: { fading: { kind: log-normal, deviation: 8 dB }, gains: { node-2: ${gainDb} dB } }
sensor: { kind: vibration, every: 1 h }
protocols: { send-all: }
`),
  ).flatMap((warning) => (warning.includes("weak link") ? warning.match(/node-\d/g) : []));

it("names the nodes that depend on weak links, but none with good or dead ones", () => {
  const [good, weak, dead] = [0, -65, -100];
  expect(named(good)).toEqual([]);
  expect(named(weak)).toEqual(["node-2"]);
  expect(named(dead)).toEqual([]);
});
