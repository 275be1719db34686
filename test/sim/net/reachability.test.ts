/**
 * Which links routing may use. LPL is low-power listening: a node wakes only if its CCA detects a sender.
 * By default the SNR is 4 dB, which is enough to receive a frame but below the CCA threshold of 5.4 dB.
 */
import { describe, expect, it } from "vitest";
import { createBernoulli } from "../../../models/link/loss-catalogue.ts";
import { buildRows } from "../../../sim/net/air/power-rows.ts";
import type { Ieee802154Spec, ListeningSpec } from "../../../sim/radio/ieee802154/spec.ts";
import { createMedium } from "../../../sim/radio/medium-factory.ts";

const NOISE_DBM = -100;
const ON: ListeningSpec = { kind: "always-on" };
const LEAF: ListeningSpec = { kind: "sleepy-leaf", pollIntervalUs: 5_000_000 };
const LPL: ListeningSpec = {
  kind: "lpl",
  intervalUs: 125_000,
  guardUs: 1000,
  phase: "independent",
  spreadUs: 0,
  clockTolerancePpm: 20,
};

const BOTH_LINKS = [[1], [0, 2], [1]];
const FIRST_LINK_ONLY = [[1], [0], []];
const NO_LINKS = [[], [], []];

/** Neighbour lists of three nodes in a line with the given MAC modes. The SNR is that between adjacent nodes. */
function neighbours(
  listening: readonly ListeningSpec[],
  { ccaAboveNoiseDb = 5.4, snrDb = 4 } = {},
): readonly number[][] {
  const rows = buildRows({
    nodes: 3,
    pairsOf: (node, add) => {
      if (node < 2) add(node + 1, NOISE_DBM + snrDb, NOISE_DBM + snrDb);
    },
    noiseDbm: () => NOISE_DBM,
    lockThresholdDb: -5,
  });
  const medium: Ieee802154Spec = {
    kind: "ieee802154",
    rows,
    listening,
    transmitPowerDbm: 0,
    lockThresholdDb: -5,
    ccaAboveNoiseDb,
    loss: createBernoulli(0),
    errorRule: "physical",
    access: "csma-ca",
    queueFrames: 8,
  };
  return createMedium(medium)
    .reachability()
    .graph.neighbours.map((list) => [...list]);
}

describe("a radio link", () => {
  it("is usable if a maximum-length frame is usually received", () => {
    expect(neighbours([ON, ON, ON])).toEqual(BOTH_LINKS);
    expect(neighbours([ON, ON, ON], { snrDb: -2 })).toEqual(NO_LINKS);
  });

  it("to an LPL node is usable only if the signal reaches the CCA threshold", () => {
    expect(neighbours([ON, ON, LPL])).toEqual(FIRST_LINK_ONLY);
    expect(neighbours([ON, LPL, ON])).toEqual(NO_LINKS);
    expect(neighbours([ON, ON, LPL], { ccaAboveNoiseDb: 3.9 })).toEqual(BOTH_LINKS);
  });

  it("to a polling leaf need not reach the CCA threshold, unlike those to an LPL node", () => {
    expect(neighbours([ON, ON, LEAF])).toEqual(BOTH_LINKS);
    expect(neighbours([LPL, ON, LEAF])).toEqual([[], [2], [1]]);
  });
});
