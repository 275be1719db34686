/** The default retry limit follows the reference implementation of each MAC mode. */
import { expect, test } from "vitest";
import { build } from "../../../../src/run/setup/build.ts";
import { scenarioOf } from "../../../support/scenarios.ts";

const retriesOf = (radio) => {
  const { medium } = build(
    scenarioOf(`title: retries
duration: 1 min
nodes: { count: 2, placement: { kind: line, spacing: 10 m } }
radio: { kind: ieee802154, ${radio} }
channel: { pathLoss: { kind: log-distance } }
sensor: { kind: vibration, every: 1 min }
audience: sink
protocols: { send-all: }
`),
    () => "",
  ).world;
  return medium.kind === "ieee802154" ? medium.retries : undefined;
};

test.each([
  ["listening: lpl", 7],
  ["listening: always-on", 15],
  ["listening: always-on, leaves: csl", 15],
  ["listening: sleepy-leaf", 15],
  ["listening: always-on, errorRule: ns3", 3],
  ["listening: lpl, retries: 2", 2],
])("with %s the retry limit is %d", (radio, retries) => {
  expect(retriesOf(radio)).toBe(retries);
});
