import { expect, it } from "vitest";
import { runText } from "../../../../support/scenarios.ts";

/** The node uses up its 6 min of airtime within the hour. */
const SCENARIO = `
title: Over the duty cycle
duration: 70 min
nodes: { count: 1, placement: { kind: line, spacing: 100 m } }
radio: { kind: lora, preset: MeshCore, region: eu868 }
traffic: { kind: periodic, every: 8 s, size: 100 B }
protocols: { meshcore: , send-all: }
`;

it("MeshCore's frames wait for the duty cycle, unless the scenario says otherwise", () => {
  const [usual, waiting, dropping] = [[], ["radio.overLimit=wait"], ["radio.overLimit=drop"]].map(
    (set) => runText(SCENARIO, set).protocols,
  );
  expect(usual.meshcore.metrics.losses["duty-cycle"]).toBeUndefined();
  expect(usual.meshcore.digest).toBe(waiting.meshcore.digest);
  expect(dropping.meshcore.metrics.losses["duty-cycle"]).toBeGreaterThan(0);
  // Other protocols on that radio still drop them.
  expect(usual["send-all"].metrics.losses["duty-cycle"]).toBeGreaterThan(0);
});
