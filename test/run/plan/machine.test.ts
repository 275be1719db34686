import { describe, expect, it } from "vitest";
import { boardCatalogue } from "../../../models/board/catalogue.ts";
import { machineAssumptions } from "../../../src/run/plan/machines.ts";
import { buildBoard } from "../../../src/run/site/board.ts";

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
