// A group's `txPower` replaces `radio.txPower` for its nodes: in received powers, routes and energy.
import { describe, expect, it } from "vitest";
import { findLinkInRange, receivedDbm } from "../../../sim/net/air/power-rows.ts";
import { createMedium, nodePowerDbm } from "../../../sim/radio/medium-factory.ts";
import { run } from "../../../src/run/run.ts";
import { build } from "../../../src/run/setup/build.ts";
import { scenarioOf } from "../../support/scenarios.ts";

/** The gateway, node-1 and node-2 in a line; their indices are 2, 0 and 1. */
const TEXT = `title: powers
duration: 2 min
nodes: { count: 2, placement: { kind: line, spacing: 20 m, gateway: end } }
channel: { pathLoss: { exponent: 3 } }
traffic: { kind: poisson, every: 10 s, size: 10 B }
protocols: { p: { kind: send-all } }
`;
const GATEWAY = 2;
const text = () => "from,to,rssi\nnode-1,gateway,-70\ngateway,node-1,-70\n";
const worldOf = (...set: string[]) => build(scenarioOf(TEXT, set), text).world;
const mediumOf = (...set: string[]) => worldOf(...set).medium;
const resultOf = (...set: string[]) => run(scenarioOf(TEXT, set), text).result.protocols.p;
const group = (who: string, dbm: number) => `nodes.groups=[{ who: ${who}, txPower: ${dbm} dBm }]`;
function powerDbm({ rows }, from: number, to: number) {
  const { start, split } = rows;
  const links = [
    findLinkInRange(rows, to, start[from], split[from]),
    findLinkInRange(rows, to, split[from], start[from + 1]),
  ];
  return receivedDbm(rows, Math.max(...links));
}

const RADIOS = [
  ["ieee802154", ["radio={ kind: ieee802154, txPower: 8 dBm }"]],
  ["ble", ["radio={ kind: ble, txPower: 8 dBm }"]],
  ["wifi", ["radio={ kind: wifi, txPower: 8 dBm }"]],
  ["lora", ["radio={ kind: lora, txPower: 8 dBm }", "nodes.placement.spacing=200 m"]],
] as const;

describe("a group's txPower", () => {
  it.each([
    ...RADIOS,
    ["a topology", ["radio={ kind: ieee802154, txPower: 8 dBm }", "nodes.placement=", "channel=", "topology=complete"]],
    ["measured links", ["radio.txPower=8 dBm", "channel.links.file=links.csv"]],
  ])("weakens only the frames of its nodes, with %s", (_, set) => {
    const [plain, grouped] = [mediumOf(...set), mediumOf(...set, group("[node-1]", 2))];
    const names = worldOf(...set).nodes.map(({ name }) => name);
    const changeDb = (...ends: string[]) => {
      const [from, to] = ends.map((name) => names.indexOf(name));
      return powerDbm(grouped, from, to) - powerDbm(plain, from, to);
    };
    for (const other of ["gateway", "node-2"]) {
      expect(changeDb("node-1", other)).toBeCloseTo(-6, 3);
      expect(changeDb(other, "node-1")).toBe(0);
    }
  });

  it.each([
    ["ieee802154", 0, 8, ["radio=ieee802154"]],
    ["ble", 0, 8, ["radio=ble"]],
    ["lorawan", 14, 22, ["radio={ kind: lora, region: us915, preset: DR3 }", "protocols.p=lorawan"]],
    [
      "links",
      0,
      8,
      ["nodes.placement=", "channel=", "topology={ kind: complete, link: { kind: lossy, bitRate: 250 kbit/s } }"],
    ],
  ])("costs the energy that radio.txPower would, with %s", (_, lowDbm, highDbm, set) => {
    const energy = (...more: string[]) => resultOf(...set, ...more).metrics.energyJ;
    const low = `radio.txPower=${lowDbm} dBm`;
    expect(energy(low, group("[node-1, node-2]", highDbm))).toBe(energy(`radio.txPower=${highDbm} dBm`));
    expect(energy(low, group("[node-1, node-2]", highDbm))).toBeGreaterThan(energy(low));
  });

  it("keeps routes off links that work in one direction only", () => {
    const weak = ["radio.listening=always-on", group("[node-2]", -17)];
    const neighbours = (...set: string[]) => createMedium(mediumOf(...set)).reachability().graph.neighbours[1];
    expect(neighbours()).toEqual([0, GATEWAY]);
    expect(neighbours(...weak)).toEqual([0]);
    const { metrics } = resultOf(...weak);
    expect([metrics.hops.max, metrics.deliveryRatio]).toEqual([2, 1]);
  });

  it("applies to roles, and the later group wins", () => {
    const groups = "nodes.groups=[{ who: leaves, txPower: -12 dBm }, { who: [node-1], txPower: 4 dBm }]";
    const medium = mediumOf(groups);
    expect([0, 1, GATEWAY].map((node) => nodePowerDbm(medium, node))).toEqual([4, -12, 0]);
  });

  it("is capped at the limit of LoRaWAN's band beside a mesh", () => {
    const mesh = mediumOf("radio={ kind: lora, preset: LongFast }", group("[node-1]", 20));
    expect([nodePowerDbm(mesh, 0), nodePowerDbm(mesh.lorawan(), 0)]).toEqual([20, 14]);
  });

  it("lets a weaker board join a network at a higher power", () => {
    const telosb = "nodes.groups=[{ who: [node-1], board: telosb, txPower: 0 dBm }]";
    expect(nodePowerDbm(mediumOf("radio.txPower=8 dBm", telosb), 0)).toBe(0);
  });

  it.each([
    ["board", [group("[node-1]", 9)], "nodes.groups.0.txPower"],
    ["radio", ["radio=wifi", group("[node-1]", 0)], "nodes.groups.0.txPower"],
    ["region", ["radio={ kind: lora, preset: DR5 }", group("[node-1]", 20)], "nodes.groups.0.txPower"],
    [
      "board of another group",
      ["nodes.groups=[{ who: leaves, board: telosb }, { who: [node-2], txPower: 4 dBm }]"],
      "nodes.groups.1.txPower",
    ],
    [
      "board of a node without one",
      ["radio.txPower=4 dBm", "nodes.groups=[{ who: [node-1], board: telosb }, { who: [node-2], txPower: 0 dBm }]"],
      "radio.txPower",
    ],
  ])("is refused beyond the limits of the %s", (_, set, path) => {
    expect(() => mediumOf(...set)).toThrow(`${path}: found`);
  });
});
