/**
 * `analyzeMesh` reads a mesh file, analyses its graph and drafts a scenario, whose "few-relays" variant lets only some nodes forward.
 * `basis` names the links that it uses: "good" (only the usable ones), "all", or "town" (estimated from distances).
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { OptionError } from "../../../../src/addons/advise/logs/advice-options.ts";
import { analyzeMesh } from "../../../../src/addons/advise/mesh/index.ts";
import { parseMeshFile } from "../../../../src/addons/advise/mesh/parse-mesh.ts";
import { temporaryFolder } from "../../../cli/temporary.ts";
import { EXAMPLES } from "../../importers/mesh/examples.ts";

const temporary = temporaryFolder();
afterAll(() => temporary.remove());

function analyze(text, options = {}) {
  writeFileSync(join(temporary.folder, "mesh.txt"), text);
  const file = join(temporary.folder, "scenario.yaml");
  return analyzeMesh(
    { name: "mesh.txt", path: "mesh.txt", mesh: parseMeshFile(text, "mesh.txt") },
    undefined,
    file,
    options,
  );
}

/** The only link of "mill" is too weak, at an SNR of −25 dB. */
const TABLE = "node,neighbour,snr\nroof,tower,-3\ntower,mill,-25\ntower,farm,4\nfarm,barn,5\n";

/** Examples without positions, and with the links of one node at most. */
const INCOMPLETE = [
  "the output of meshtastic --info",
  "the output of meshtastic --nodes",
  "MeshCore's contacts or map",
  "an OpenThread neighbour or router table",
];
const POSITIONS_ONLY = ["KML", "GPX", "a list of positions"];

describe("analyzeMesh", () => {
  it.each(Object.keys(EXAMPLES).filter((kind) => !INCOMPLETE.includes(kind)))("analyses %s", (kind) => {
    const { plan, topology } = analyze(EXAMPLES[kind].text);
    expect(plan.mesh.kind).toBe(kind);
    expect(plan.gateways).toHaveLength(1);
    expect(topology?.gateways).toEqual(POSITIONS_ONLY.includes(kind) ? undefined : plan.gateways);
  });

  it.each(INCOMPLETE)("asks for positions for %s", (kind) => {
    expect(() => analyze(EXAMPLES[kind].text)).toThrow(OptionError);
    expect(() => analyze(EXAMPLES[kind].text)).toThrow("--places");
  });

  it("uses only good links, and finds isolated nodes", () => {
    const { topology, basis, scenario } = analyze(TABLE, { gateway: "ROOF" });
    expect(basis).toBe("good");
    expect(topology.isolated).toEqual(["mill"]);
    expect(scenario).toContain("gatewayNodes: [roof]");
    expect(scenario).toContain("few-relays");
  });

  it("uses all links if most nodes would be unreachable", () => {
    const analysis = analyze("node,neighbour,snr\nroof,tower,-25\ntower,mill,-25\n");
    expect(analysis.basis).toBe("all");
    expect(analysis.scenario).toBeUndefined();
  });

  it("estimates links from distances if the file has none", () => {
    const place = (name, metres) => `${name},${metres},0`;
    const analysis = analyze(["name,x,y", place("a", 0), place("b", 500), place("c", 1000)].join("\n"));
    expect(analysis.basis).toBe("town");
    expect(analysis.plan.gateways).toEqual(["b"]);
    expect(analysis.topology).toBeUndefined();
    expect(analysis.scenario).not.toContain("few-relays");
    expect(() => analyze(["name,x,y", place("a", 0), place("b", 9e6)].join("\n"))).toThrow(/too far/u);
  });
});
