// A cell is one combination of swept values. Cells are numbered from 0, with the last setting varying fastest.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { checkCells } from "../../src/platform/node/check-cells.ts";
import { sweepHere } from "../support/threads-here.ts";
import { called } from "./call.ts";
import { temporaryFolder } from "./temporary.ts";

sweepHere();

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

const scenario = (sweep, more = "") =>
  temporary.write(
    "study.yaml",
    `title: Cells
duration: 1 min
nodes: { count: 9 }
topology: { kind: grid }
sensor: { kind: vibration, every: 10 s }
protocols: { mqtt: }
sweep: ${sweep}
${more}`,
  );

async function validate(file) {
  const { code, stdout } = await called("validate", file, "--json");
  return { code, ...JSON.parse(stdout) };
}

// Each row: what is invalid, the sweep section, and the index and values of the invalid cell.
it.each([
  ["a topology", "{ topology.kind: [grid, random-geometric] }", 1, { "topology.kind": "random-geometric" }],
  ["a protocol", "{ audience: [all], nodes.gateways: [1, 0] }", 1, { "nodes.gateways": 0 }],
  [
    "two values together",
    "{ duration: [9 min, 2 min], warmup: [1 min, 5 min] }",
    3,
    { duration: "2 min", warmup: "5 min" },
  ],
])("validate and sweep refuse a cell in which %s cannot be set up", async (_, sweep, index, parameters) => {
  const [file, out] = [scenario(sweep), join(temporary.folder, "out")];
  expect(await validate(file)).toMatchObject({ code: 2, valid: false, problems: [{ cell: { index, parameters } }] });
  const { code, stderr } = await called("sweep", file, "--out", out);
  expect(code).toBe(2);
  expect(existsSync(out)).toBe(false);
  expect(stderr).toContain(`cell ${index}`);
});

it("validate refuses an invalid value", async () => {
  const problems = [{ path: "nodes.count" }];
  expect(await validate(scenario("{ nodes.count: [4, -1] }"))).toMatchObject({ code: 2, valid: false, problems });
});

it("validate accepts excluded cells and nodes out of range", async () => {
  const excluded = "{ duration: [9 min, 2 min], warmup: [1 min, 5 min], except: [duration < 3 min] }";
  expect(await validate(scenario(excluded))).toMatchObject({ code: 0, valid: true, study: { checked: 2 } });
  const apart = "{ topology: [{ kind: random-geometric, radius: 0.01 }, { kind: line }] }";
  expect(await validate(scenario(apart))).toMatchObject({ code: 0, study: { checked: 2 } });
});

it("the check takes each value of a large sweep first, and stops at its limit", async () => {
  const check = (sweep) => {
    const file = scenario(sweep);
    return checkCells({ text: readFileSync(file, "utf8"), file, maxNodes: 11_000 });
  };
  // Of 50 warm-ups × 120 drifts with ten nodes and a protocol, which counts as 100 nodes, the limit allows 100 to be checked.
  const large = check("{ warmup: 1 s..50 s:1 s, nodes.clockDrift: 1 ppm..120 ppm:1 ppm }");
  expect(large).toMatchObject({ problems: [], checked: 100 });
  const few = "{ warmup: [1 s, 2 s, 2 min], nodes.bootSpread: 1 s..40 s:1 s, nodes.clockDrift: 1 ppm..40 ppm:1 ppm }";
  // 3200 = 2 × 40 × 40 is the first cell whose warm-up (2 min) exceeds the duration.
  expect(check(few).problems[0].cell.index).toBe(3200);
  const { study } = await validate(scenario("{ warmup: 1 s..5 s:1 s, nodes.clockDrift: [1 ppm, 2 ppm] }"));
  expect(study).toMatchObject({ combinations: 10, checked: 10 });
});
