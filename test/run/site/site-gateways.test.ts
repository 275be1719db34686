// Which node of a file becomes the gateway, and which nodes the numbers of a track file then move.
import { describe, expect, it } from "vitest";
import { SetupError } from "../../../src/run/base/setup-error.ts";
import { buildWorld } from "../../../src/run/setup/world.ts";
import { codesOf, valuesOf } from "../../support/diagnostics.ts";
import { scenarioOf } from "../../support/scenarios.ts";

const SITE =
  "title: Site\nduration: 10 min\nradio: ieee802154\ntraffic: { kind: periodic, every: 1 min, size: 20 B }\nprotocols: [send-all]";
const PLACED = "nodes.placement={ kind: file, path: places }";
const LINKED = "topology={ kind: file, path: links }";
const links = "a b\nb c";

const built = (files, ...set) => buildWorld(scenarioOf(SITE, set), (path) => files[path.split(/[/\\]/u).at(-1)]);
const gatewaysOf = ({ world }) => world.nodes.filter(({ isGateway }) => isGateway).map(({ name }) => name);
const guessOf = ({ diagnostics }) => valuesOf(diagnostics, "gateway-guessed")?.nodes;
const withRoles = (...roles) =>
  `name,x,y,Role\n${roles.map((role, i) => `${"abc"[i]},${10 * i},0,${role}`).join("\n")}`;

describe("the gateway of a file", () => {
  it.each([
    [["root", "relay", "sender"], "a"],
    [["", "", "Gateway"], "c"],
    [["sink", "server", "BORDER_ROUTER"], "c"],
    [["non-root", "server", "sink"], "c"],
    [["server", "client", "client"], "a"],
  ])("among the roles %j is %s", (roles, name) => {
    for (const set of [[PLACED], [PLACED, LINKED]]) {
      const site = built({ places: withRoles(...roles), links }, ...set);
      expect([gatewaysOf(site), site.world.nodes.length, guessOf(site)]).toEqual([[name], 3, undefined]);
    }
  });

  it("is read from GeoJSON", () => {
    const features = ["leaf", "root"].map((role, i) => ({
      geometry: { type: "Point", coordinates: [11 + i / 1e4, 48] },
      properties: { name: "ab"[i], role },
    }));
    const places = JSON.stringify({ type: "FeatureCollection", features });
    expect(gatewaysOf(built({ places }, PLACED))).toEqual(["b"]);
  });

  it("is kept beside nodes.count, unless it is one of the counted nodes", () => {
    const counted = (root) =>
      built(
        { places: `name,x,y,role\n${root},0,0,root\nnode-1,9,0,` },
        PLACED,
        `nodes.count=${root === "hub" ? 1 : 2}`,
      );
    expect(gatewaysOf(counted("hub"))).toEqual(["hub"]);
    expect(valuesOf(counted("node-2").diagnostics, "gateways-demoted")).toEqual({ nodes: ["node-2"] });
  });

  it("is reported as a guess until the scenario chooses it", () => {
    const files = { places: withRoles("server", "server", "client"), links };
    expect(guessOf(built(files, PLACED))).toEqual(["gateway"]);
    expect(guessOf(built(files, LINKED))).toEqual(["b"]);
    for (const set of [
      [PLACED, "nodes.placement.gatewayNodes=[a]"],
      [PLACED, LINKED, "nodes.placement.gatewayNodes=[a]"],
      [LINKED, "topology.gatewayNodes=[a]"],
      [LINKED, "topology.gateway=first"],
    ]) {
      const site = built(files, ...set);
      expect([gatewaysOf(site), guessOf(site)]).toEqual([["a"], undefined]);
    }
  });

  it.each(["", " \n", "# no data\n"])("is not made up for the empty links %j", (links) => {
    expect(() => built({ links }, LINKED)).toThrow(SetupError);
  });
});

describe("numbered tracks on a placement's file", () => {
  const moved = (numbers, ...set) => {
    const tracks = `time,node,x,y\n${numbers.map((i) => `0,${i},${10 * i},0\n600,${i},${10 * i},5`).join("\n")}`;
    return built(
      { places: withRoles("root", "", ""), tracks },
      PLACED,
      "nodes.mobility={ kind: file, path: tracks }",
      ...set,
    );
  };

  it.each(["a", "b", "c"])("follow its order with the gateway %s", (gateway) => {
    const { trackFiles, diagnostics } = moved([1, 2], `nodes.placement.gatewayNodes=[${gateway}]`);
    const startsM = Object.fromEntries([...trackFiles[0].tracks].map(([name, { points }]) => [name, points[0].x]));
    expect(startsM).toEqual({ b: 10, c: 20 });
    for (const code of ["gateway-moves", "track-numbering"])
      expect(codesOf(diagnostics).includes(code)).toBe(gateway !== "a");
  });

  it("are refused beyond its last node", () => {
    expect(() => moved([3])).toThrow(SetupError);
  });
});
