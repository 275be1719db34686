/**
 * Which links routing may use. Below, the SNR is 4 dB unless given, so a CCA threshold of 5.4 dB misses the signal and 3.9 dB detects it.
 * LPL is low-power listening: a node wakes only if its CCA detects a sender.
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

/** Neighbour lists of three nodes in a line, with the given SNR between adjacent nodes. */
function neighbours(listening: readonly ListeningSpec[], ccaAboveNoiseDb: number, snrDb = 4): readonly number[][] {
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
    expect(neighbours([ON, ON, ON], 5.4)).toEqual([[1], [0, 2], [1]]);
    expect(neighbours([ON, ON, ON], 5.4, -2)).toEqual([[], [], []]);
  });

  it("to an LPL node is usable only if the signal reaches the CCA threshold", () => {
    expect(neighbours([ON, ON, LPL], 5.4)).toEqual([[1], [0], []]);
    expect(neighbours([ON, LPL, ON], 5.4)).toEqual([[], [], []]);
    expect(neighbours([ON, ON, LPL], 3.9)).toEqual([[1], [0, 2], [1]]);
  });

  it("to a polling leaf must reach the CCA threshold only if the network has LPL nodes", () => {
    expect(neighbours([ON, ON, LEAF], 5.4)).toEqual([[1], [0, 2], [1]]);
    expect(neighbours([LPL, ON, LEAF], 5.4)).toEqual([[], [], []]);
  });
});
