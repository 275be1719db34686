import { describe, expect, it } from "vitest";
import { parseScenario } from "../../../src/loader/load.ts";
import { formatProblem } from "../../../src/scenario/problem.ts";
import type { Scenario } from "../../../src/scenario/resolved.ts";
import { problemAt, problemsIn } from "../../scenario/support.ts";

function load(text: string): Scenario {
  const result = parseScenario(text, { file: "hall.yaml" });
  if (!result.ok) throw new Error(result.problems.map(formatProblem).join("\n"));
  return result.scenario;
}

const problems = (text: string) => problemsIn(parseScenario(text, { file: "hall.yaml" }));

describe("a scenario without a sensor", () => {
  const computing = (protocols: string) =>
    `title: A model\nduration: 1 min\nnodes: { count: 2, board: raspberry-pi-5 }\ntopology: complete\nprotocols: ${protocols}\n`;

  it("is valid if its protocols only compute, and defaults to no gateway", () => {
    const { settings } = load(computing("{ pipeline: { kind: inference } }"));
    expect(settings).toMatchObject({ sensor: { kind: "none" }, audience: { who: "all" }, nodes: { gateways: 0 } });
  });

  it("is rejected if a protocol reports readings, and the error names the protocol", () => {
    expect(problems(computing("{ pipeline: { kind: inference }, mqtt: }"))).toEqual([
      problemAt("1:1", "sensor", { found: "nothing", cause: "mqtt", hint: "sensor: {" }),
    ]);
  });
});
