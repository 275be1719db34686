import { describe, expect, it } from "vitest";
import { parseMachines } from "../../../src/addons/language-models/cluster/machines.ts";
import { createBoardLookup } from "../../../src/run/site/board.ts";
import { runText } from "../../support/scenarios.ts";

describe("a custom computer", () => {
  it("generates tokens in a scenario at a rate limited by its memory bandwidth", () => {
    const text = (machine: string) => `title: One's own machine
duration: 20 s
nodes: { count: 1, gateways: 0, prefix: machine, board: mac-mini-m4, bootSpread: 0 s, groups: [{ who: [machine-1], machine: ${machine} }] }
topology: { kind: complete, link: { kind: ideal } }
protocols: { inference: { split: one-machine } }
`;
    const speed = (machine: string) => runText(text(machine)).protocols.inference!.metrics.tokensPerS!;
    const ratio = speed("{ bandwidth: 400 GB/s }") / speed("{ bandwidth: 100 GB/s }");
    expect(ratio).toBeGreaterThan(3);
    expect(ratio).toBeLessThan(4);
  });

  it("has the same figures in a scenario as in `resonance cluster`, regardless of the other nodes' board", () => {
    const machine = { memory: 16e9, bandwidth: 8 * 100e9, power: 40 };
    const nodes = { board: "pc-rtx-4090", groups: [{ who: ["laptop"], machine }] };
    const board = createBoardLookup(nodes as never)([0]);
    const { speed } = parseMachines("laptop: 16 GB, 100 GB/s, 40 W")[0]!;
    expect([board.operationsPerS, board.layerUs, board.memoryBytesPerS, board.models.keptBytes]).toEqual([
      speed.operationsPerS,
      speed.layerUs,
      speed.bytesPerS,
      speed.memoryBytes,
    ]);
  });
});
