import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { SaidError } from "../../../src/features/advise/advice-options.ts";
import { formatMeshAssumptions } from "../../../src/features/mesh/assumptions-text.ts";
import { answerTopologyQuestions } from "../../../src/features/mesh/graph-answers.ts";
import { analyzeMesh } from "../../../src/features/mesh/mesh-analysis.ts";
import { parseMeshFile } from "../../../src/features/mesh/parse-mesh.ts";
import { temporaryFolder } from "../../cli/temporary.ts";
import { EXAMPLES } from "../../input/mesh/examples.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

function advisedOf(text, said = {}) {
  writeFileSync(join(temporary.folder, "mesh.txt"), text);
  const file = join(temporary.folder, "scenario.yaml");
  return analyzeMesh({
    mesh: parseMeshFile(text, "mesh.txt"),
    paths: { mesh: "mesh.txt" },
    title: "A mesh",
    file,
    said,
  });
}

const TABLE = "node,neighbour,snr\nroof,tower,-3\ntower,mill,-25\ntower,farm,4\nfarm,barn,5\n";

describe("a mesh to be asked about", () => {
  it.each(Object.keys(EXAMPLES))("is %s, or it says what is missing", (kind) => {
    try {
      const { plan, ways } = advisedOf(EXAMPLES[kind].text);
      expect(plan.mesh.kind).toBe(kind);
      expect(ways.names).toEqual(expect.arrayContaining(plan.gateways));
    } catch (error) {
      expect(error).toBeInstanceOf(SaidError);
      expect(error.message).toMatch(/where nodes are|too far from each other/u);
    }
  });

  it("counts links that mostly work, and knows who has none", () => {
    const { ways, basis, scenario } = advisedOf(TABLE, { gateway: "ROOF" });
    expect(basis).toBe("good");
    const alone = ways.names.filter((_, node) => ways.graph.neighbours[node].length === 0);
    expect(alone).toEqual(["mill"]);
    expect(scenario).toContain("gatewayNodes: [roof]");
    expect(scenario).toContain("few-relays");
  });

  it("counts all links where most nodes are out of reach, and says so", () => {
    const advised = advisedOf("node,neighbour,snr\nroof,tower,-25\ntower,mill,-25\n");
    expect([advised.basis, advised.scenario]).toEqual(["all", undefined]);
    expect(formatMeshAssumptions(advised)).toContain("however bad");
  });

  it("guesses from distances where there are no links", () => {
    const place = (name, metres) => `${name},${metres},0`;
    const advised = advisedOf(["name,x,y", place("a", 0), place("b", 500), place("c", 1000)].join("\n"));
    expect(advised.basis).toBe("town");
    expect(advised.plan.gateways).toEqual(["b"]);
    const [{ answer }, ...others] = answerTopologyQuestions(advised);
    expect(answer).toMatch(/^Not known: no links were measured\./u);
    expect([others, advised.scenario.includes("few-relays")]).toEqual([[], false]);
    expect(() => advisedOf(["name,x,y", place("a", 0), place("b", 9e6)].join("\n"))).toThrow(/too far/u);
  });
});
