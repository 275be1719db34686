import { expect, it } from "vitest";
import { lowPdrAnswers } from "../../../src/features/mesh/per-node-results.ts";

it("names the nodes whose readings mostly get lost, the worst first", () => {
  const arriving = new Map([
    ["roof", 0.98],
    ["mill", 0.22],
    ["hut", 0.34],
  ]);
  expect(lowPdrAnswers(arriving)[0].answer).toMatch(/^Those of 2 nodes, .*: mill 22 % and hut 34 %\.$/);
  expect(lowPdrAnswers(new Map([["roof", 0.98]]))).toEqual([]);
});
