// Settings that name nodes are validated against the network, here one with the nodes tower, hill, church and school.
// `ifKind(kind, row)` includes a row only if the add-on that provides that protocol is installed.
import { describe, expect, it } from "vitest";
import { build } from "../../../src/run/setup/build.ts";
import { requireNode } from "../../../src/run/site/node-names.ts";
import { scenarioDescription } from "../../../src/scenario/description.ts";
import { ifKind } from "../../support/kinds.ts";
import { scenarioOf } from "../../support/scenarios.ts";
import { setupErrorOf } from "../setup-errors.ts";

const LINKS = "tower hill -5 dB\nhill church -6 dB\nchurch school -7 dB\n";

function built({ topology = "", audience = "sink", protocols = "{ send-all: }" }) {
  const scenario = scenarioOf(`
title: names
duration: 1 min
nodes: { board: rak4631 }
topology: { kind: file, path: links.txt${topology} }
radio: lora
sensor: { kind: vibration, every: 10 s }
audience: ${audience}
protocols: ${protocols}
`);
  return build(scenario, () => LINKS);
}

describe("a node name in a setting", () => {
  it.each([
    ...ifKind("meshtastic", [
      { protocols: "{ mesh: { kind: meshtastic, roles: { router: [hill, towre] } } }" },
      "mesh.roles.router.1",
    ]),
    ...ifKind("meshcore", [{ protocols: "{ meshcore: { repeaters: [towre] } }" }, "meshcore.repeaters.0"]),
    [{ audience: "{ perNode: [{ node: towre, tolerance: 1 Hz }] }" }, "audience.perNode.0.node"],
    [{ topology: ", gatewayNodes: [towre]" }, "topology.gatewayNodes.0"],
  ])("is rejected if there is no such node: %j", (settings, path) => {
    expect(() => built(settings)).toThrow(new RegExp(`${path}: .*"towre"`));
    const right = Object.fromEntries(
      Object.entries(settings).map(([key, text]) => [key, text.replace("towre", "tower")]),
    );
    expect(built(right).world.nodes.map(({ name }) => name)).toContain("tower");
  });

  it("is rejected with the valid names, and a number with the matching name as a hint", () => {
    const names = new Set(Array.from({ length: 8 }, (_, i) => `node-${i + 1}`));
    expect(() => requireNode("2", ["nodes"], names)).toThrow(
      expect.objectContaining({
        expected: expect.stringContaining("node-1 to node-8"),
        hint: expect.stringContaining("node-2"),
      }) as never,
    );
    expect(() => requireNode("9", ["nodes"], names)).toThrow("node-1 to node-8");
  });

  it("is marked as a node name in every setting documented as one, so that it is validated", () => {
    const unmarked: string[] = [];
    let marked = 0;
    const visit = (part: unknown): void => {
      if (typeof part !== "object" || part === null) return;
      const { type, doc, names } = part as { type?: unknown; doc?: unknown; names?: unknown };
      if (type === "text" && names === "node") marked++;
      else if (type === "text" && /node's name|name of a node|^A name in the file/i.test(String(doc)))
        unmarked.push(String(doc));
      for (const member of Object.values(part)) visit(member);
    };
    visit(scenarioDescription);
    expect(unmarked).toEqual([]);
    expect(marked).toBeGreaterThan(3);
  });
});

describe("a node's own name", () => {
  const LINK_FILE = "topology: { kind: file, path: links.txt }";
  const SENSOR = "sensor: { kind: vibration, every: 10 s }";
  it.each([
    ["topology", `${LINK_FILE}\n${SENSOR}`, "gateway NAME-1"],
    [
      "nodes.placement",
      `nodes: { placement: { kind: file, path: at.csv } }\nradio: ieee802154\n${SENSOR}`,
      "name,x,y\ngateway,0,0\nNAME-1,5,0",
    ],
    [
      "sensor",
      "topology: complete\nsensor: { kind: csv, file: log.csv, node: node }",
      "timestamp,node,value\n2024-01-01T00:00:00Z,NAME-1,1\n2024-01-01T00:01:00Z,NAME-1,2",
    ],
  ])("from %s may have 255 bytes, and no more", (path, site, file) => {
    const named = (name: string) =>
      build(scenarioOf(`duration: 1 min\nprotocols: [send-all]\n${site}`), () => file.replaceAll("NAME", name));
    expect(named(`${"ü".repeat(126)}x`).world.nodes).toHaveLength(2);
    expect(setupErrorOf(() => named("ü".repeat(127))).path.join(".")).toBe(path);
  });
});
