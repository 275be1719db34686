import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { loadScenario } from "../../../src/index.ts";
import { build } from "../../../src/run/setup/build.ts";
import { describeRouteSite, findProtocol } from "../../../src/scenario/protocol-profile.ts";
import { PARTS } from "./all-pairs.ts";
import { findUncovered, isUsable } from "./pairs.ts";
import { FACTOR_NAMES, FACTORS, fileOf, PLAIN, protocolOf, removeFiles, scenarioOf } from "./scenarios.ts";
import { readRows } from "./stored-rows.ts";

afterAll(removeFiles);

const STALE = "rows.csv is stale. Run: node test/run/composition/renew-rows.ts";
const rows = readRows();

describe("the stored rows", () => {
  it("have the generator's factors and levels", () => {
    const stored = Object.keys(rows[0]).map((factor) => [factor, new Set(rows.map((row) => row[factor]))]);
    expect(stored, STALE).toEqual(FACTOR_NAMES.map((factor) => [factor, new Set(FACTORS[factor])]));
  });

  it("leave out under a tenth of the pairs, and none that the plain row accepts", () => {
    const { pairs, share } = findUncovered(rows);
    const accepted = pairs.filter((pair) => isUsable({ ...PLAIN, ...pair }));
    expect(accepted, STALE).toEqual([]);
    expect(share).toBeLessThan(0.1);
  });

  it.each(["layout", "routing"])("give each %s at least two thirds of an equal share of the rows", (factor) => {
    const levels = Map.groupBy(rows, (row) => row[factor]);
    for (const [level, { length }] of levels)
      expect((length * levels.size) / rows.length, level).toBeGreaterThan(2 / 3);
  });

  it("have a test file for each of their parts", () => {
    const files = globSync(join(import.meta.dirname, "all-pairs-*.test.ts"));
    const parts = files.map((file) => Number(/testPart\((\d+)\)/.exec(readFileSync(file, "utf8"))![1]));
    expect(parts.sort((a, b) => a - b)).toEqual(Array.from({ length: PARTS }, (_, index) => index + 1));
  });

  it("have only built-in protocols that declare their needs, and whose stated route suits those", () => {
    for (const [row] of Map.groupBy(rows, ({ protocol }) => protocol).values()) {
      const { scenario, text } = loadScenario(fileOf(scenarioOf(row)));
      const [{ protocol }] = build(scenario, text).protocols;
      expect(protocol.needs !== undefined, row.protocol).toBe("kind" in protocolOf(row));
      if (protocol.needs === undefined || protocol.usesLorawan) continue;
      const [entry] = Object.values(scenario.settings.protocols);
      const route = findProtocol(entry.kind).route(entry, describeRouteSite(scenario.settings));
      const { routes, broadcast } = protocol.needs;
      expect(route === "ip" || route === "tree", row.protocol).toBe(routes === true && !broadcast);
    }
  });
});
