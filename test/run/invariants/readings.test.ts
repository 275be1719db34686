// The invariant that every reading is accounted for, with faulty twins of the buffers and of the network.
import * as fc from "fast-check";
import { afterEach, expect, it, vi } from "vitest";
import { parse } from "yaml";
import { IpNetwork } from "../../../sim/net/ip-network.ts";
import { ReportingNode } from "../../../sim/protocol/baseline/sample-reporter.ts";
import { defineProtocol } from "../../../sim/protocol/custom/define-protocol.ts";
import { World } from "../../../sim/world.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { assertProperty, reach } from "../../support/properties.ts";
import { runText } from "../../support/scenarios.ts";

const SITE = `duration: 1 h
nodes: { count: 3 }
topology: line
sensor: { kind: vibration, every: 20 s }
encoder: { kind: level-hdc, dimensions: 16, range: [20, 80] }`;
const REBOOTS = "faults=[{ pick: 1, every: 5 min, for: 1 s }]";

afterEach(() => {
  vi.restoreAllMocks();
});

function check(row, ...set) {
  const { violations, unchecked, metrics } = runText(SITE, [`protocols={ p: { ${row} } }`, ...set], {
    isChecked: true,
  }).protocols.p;
  const isViolated = violations.some(({ invariant }) => invariant === "readings");
  return { verdict: isViolated ? "violated" : unchecked.includes("readings") ? "unchecked" : "met", ...metrics };
}

/** By buffer, a protocol that has it, and the scenario's settings that fill it. */
const BUFFERS = {
  "a batch": ["kind: mqtt-sn, batch: 10 min"],
  "a batch of raw readings": ["kind: send-all, batch: 10 min"],
  "a change that waits for the minimum interval": ["kind: deadband, delta: 1", "reporting.apart=4 min"],
  "a vector that waits for it": ["kind: resonance, threshold: 0.01", "reporting.apart=4 min"],
  "a vector that waits for alignment": [
    "kind: resonance, threshold: 0.01, alignment: { encoders: 2, anchors: 1000 }",
    "topology={ kind: line, link: { kind: lossy, loss: 0 %, bitRate: 500 bit/s } }",
  ],
};

it.each(Object.entries(BUFFERS))("holds under outages that erase %s", (_, [row, ...set]) => {
  const property = fc.property(fc.nat(999), fc.constantFrom("lost", "lost", "kept"), (seed, memory) => {
    const { verdict, facts } = check(row, ...set, REBOOTS, `faults[0].memory=${memory}`, `seed=${seed}`);
    reach("readings are erased", facts.erased > 0);
    expect(verdict).toBe("met");
  });
  return assertProperty(["readings are erased"], property, { numRuns: 6 });
});

it.each(Object.entries(BUFFERS))("is violated by an engine that forgets %s", (_, [row, ...set]) => {
  vi.spyOn(World.prototype, "noteErased").mockReturnValue(undefined);
  expect(check(row, ...set, REBOOTS).verdict).toBe("violated");
});

it("is violated by a network that drops a datagram in silence", () => {
  expect(check("kind: mqtt-sn").verdict).toBe("met");
  const { sendDatagram } = IpNetwork.prototype;
  const spy = vi.spyOn(IpNetwork.prototype, "sendDatagram").mockImplementation(function (...args) {
    if (spy.mock.calls.length !== 50) sendDatagram.apply(this, args);
  });
  expect(check("kind: mqtt-sn").verdict).toBe("violated");
});

it("is not checked for a node that does not report its buffer", () => {
  vi.spyOn(ReportingNode.prototype, "pendingReadings").mockReturnValue(0);
  expect(check("kind: mqtt-sn, batch: 10 min").verdict).toBe("unchecked");
});

it.each([
  [true, [REBOOTS], false],
  [false, [], false],
  [false, [REBOOTS], true],
])("for a module that reports its buffer: %s, with %j, counts as not checked: %s", (reports, set, isUnchecked) => {
  const buffering = defineProtocol({
    summary: "Publishes its readings in fives.",
    node(host) {
      const held = [];
      return {
        onSample(block, index, takenAtUs) {
          if (held.push([block.firstOrdinal + index, Math.floor(takenAtUs / 1000)]) < 5) return;
          for (const [ordinal, timestampMs] of held.splice(0)) host.published(ordinal, timestampMs);
        },
        ...(reports && { pendingReadings: () => held.length }),
      };
    },
  });
  const scenario = loadScenario(parse(SITE), { protocols: { buffering }, set });
  const { unchecked } = run(scenario, { isChecked: true }).result.protocols.buffering;
  expect(unchecked.includes("readings")).toBe(isUnchecked);
});
