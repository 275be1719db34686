import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { parseMachines } from "../../../src/addons/language-models/cluster/machines.ts";
import { buildBoard, createBoardLookup } from "../../../src/run/setup/board.ts";
import { machineAssumptions } from "../../../src/run/setup/machines.ts";
import { runText } from "../../support/scenarios.ts";

const known = boardCatalogue["mac-mini-m4"];
const own = (machine: object) => buildBoard({ board: "mac-mini-m4", machine });

describe("a custom computer", () => {
  it("equals the catalogue board except for the given and the derived figures", () => {
    expect(own({})).toEqual(known);
    expect(own({ memory: 64e9 })).toEqual({ ...known, models: { ...known.models, keptBytes: 64e9 } });
    const faster = own({ bandwidth: 8 * 400e9 });
    expect(faster.memoryBytesPerS).toBe(320e9);
    expect(faster.operationsPerS / known.operationsPerS).toBeCloseTo(320e9 / known.memoryBytesPerS, 9);
    const { cpuA, sleepA, supplyV } = own({ power: 100 });
    expect(cpuA * supplyV).toBeCloseTo(100, 9);
    expect(sleepA / cpuA).toBeCloseTo(known.sleepA / known.cpuA, 9);
  });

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

  it("states the board that its defaults come from, unless the group names one", () => {
    const assumptionsOf = (group: object) =>
      machineAssumptions({ board: "pc-rtx-4090", groups: [group] } as never).join();
    expect(assumptionsOf({ machine: { memory: 16e9, bandwidth: 8 * 100e9 } })).toMatch(
      /nodes\.groups\[0\]\.machine.* macbook-m2/,
    );
    expect(assumptionsOf({ machine: { memory: 16e9 } })).toContain("pc-rtx-4090");
    expect(assumptionsOf({ board: "mac-mini-m4", machine: { memory: 16e9 } })).toBe("");
  });

  it("cannot be based on a sensor board", () => {
    expect(() => buildBoard({ board: "telosb", machine: { memory: 1e9 } })).toThrow(/telosb.*computer/);
  });
});
