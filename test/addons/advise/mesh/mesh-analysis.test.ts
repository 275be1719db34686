import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { OptionError } from "../../../../src/addons/advise/logs/advice-options.ts";
import { analyzeMesh } from "../../../../src/addons/advise/mesh/index.ts";
import { parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { EXAMPLES } from "../../../input/mesh/examples.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

function advisedOf(text, said = {}) {
  writeFileSync(join(temporary.folder, "mesh.txt"), text);
  const file = join(temporary.folder, "scenario.yaml");
  return analyzeMesh(
    { name: "mesh.txt", path: "mesh.txt", mesh: parseMeshFile(text, "mesh.txt") },
    undefined,
    file,
    said,
  );
}

const TABLE = "node,neighbour,snr\nroof,tower,-3\ntower,mill,-25\ntower,farm,4\nfarm,barn,5\n";

describe("a mesh to be asked about", () => {
  it.each(Object.keys(EXAMPLES))("is %s, or it says what is missing", (kind) => {
    try {
      const { plan, topology } = advisedOf(EXAMPLES[kind].text);
      expect(plan.mesh.kind).toBe(kind);
      expect(topology?.gateways.toSorted()).toEqual(plan.hasLinks ? plan.gateways.toSorted() : undefined);
    } catch (error) {
      expect(error).toBeInstanceOf(OptionError);
      expect(error.message).toMatch(/--places|too far from each other/u);
    }
  });

  it("counts links that mostly work, and finds isolated nodes", () => {
    const { topology, basis, scenario } = advisedOf(TABLE, { gateway: "ROOF" });
    expect(basis).toBe("good");
    expect(topology.isolated).toEqual(["mill"]);
    expect(scenario).toContain("gatewayNodes: [roof]");
    expect(scenario).toContain("few-relays");
  });

  it("counts all links where most nodes are out of reach", () => {
    const advised = advisedOf("node,neighbour,snr\nroof,tower,-25\ntower,mill,-25\n");
    expect([advised.basis, advised.scenario]).toEqual(["all", undefined]);
  });

  it("guesses from distances where there are no links", () => {
    const place = (name, metres) => `${name},${metres},0`;
    const advised = advisedOf(["name,x,y", place("a", 0), place("b", 500), place("c", 1000)].join("\n"));
    expect(advised.basis).toBe("town");
    expect(advised.plan.gateways).toEqual(["b"]);
    expect([advised.topology, advised.scenario.includes("few-relays")]).toEqual([undefined, false]);
    expect(() => advisedOf(["name,x,y", place("a", 0), place("b", 9e6)].join("\n"))).toThrow(/too far/u);
  });
});
