/**
 * Meshtastic's managed flooding: a node rebroadcasts after a random delay, unless it hears another node do so first ("withheld"). Expected
 * arrays are indexed by node. The default hop limit is 3.
 */
import { describe, expect, it } from "vitest";
import { meshtastic } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/meshtastic.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeNetwork, lineOf } from "../../../../support/fake-network.ts";

const context = { encoder: undefined, epochMs: 0, audience: "all" } as const;
const quiet = { nodeInfo: "off", position: "off", deviceMetrics: "off", text: "off" };

function networkOf(neighbours: readonly (readonly number[])[], settings: object = {}, { snrDb = -5 } = {}) {
  const given = defaultsOf(meshtastic.parameters, {
    background: quiet,
    report: { kind: "change", delta: 1, heartbeat: "off" },
    ...settings,
  });
  // Node n always draws n/10, so that no two nodes transmit at once.
  return new FakeNetwork(meshtastic.build(given, context), neighbours, (i) => ({
    draws: [i / 10],
    signalToNoiseDb: () => snrDb,
  }));
}

const ringOf = (length: number) =>
  Array.from({ length }, (_, i) => [(i + length - 1) % length, (i + 1) % length].sort((a, b) => a - b));
const cliqueOf = (length: number) =>
  Array.from({ length }, (_, i) => Array.from({ length }, (_, j) => j).filter((j) => j !== i));

/** The transmissions per node after node 0 has reported one reading. */
function transmissionsPerNode(network: FakeNetwork): readonly number[] {
  network.sample(0, 20);
  network.settle();
  return network.hosts.map((_, i) => network.transmissionsOf(i));
}

describe("a managed flood", () => {
  it("is rebroadcast by each node of a line up to the hop limit", () => {
    const network = networkOf(lineOf(7));
    expect(transmissionsPerNode(network)).toEqual([1, 1, 1, 1, 0, 0, 0]);
    expect(network.hosts.map((host) => host.deliveries[0]?.hops)).toEqual([
      undefined,
      1,
      2,
      3,
      4,
      undefined,
      undefined,
    ]);
    expect(network.hosts[4].count("ttl-expired")).toBe(1);
  });

  it("is rebroadcast by only one node of a clique", () => {
    const network = networkOf(cliqueOf(8));
    expect(transmissionsPerNode(network)).toEqual([1, 1, 0, 0, 0, 0, 0, 0]);
    expect(network.hosts.map((host) => host.count("withheld"))).toEqual([0, 0, 1, 1, 1, 1, 1, 1]);
  });

  it("is not rebroadcast by the node at which the two directions of a ring meet", () => {
    expect(transmissionsPerNode(networkOf(ringOf(6), { hopLimit: 7 }))).toEqual([1, 1, 1, 0, 1, 1]);
  });

  it("is rebroadcast by the receiver with the lowest SNR", () => {
    const network = networkOf(cliqueOf(5), {}, { snrDb: 10 });
    const withDistantNode4 = networkOf(cliqueOf(5), {}, { snrDb: 10 });
    Object.assign(withDistantNode4.hosts[4], { signalToNoiseDb: () => -20 });
    expect(transmissionsPerNode(network)).toEqual([1, 1, 0, 0, 0]);
    expect(transmissionsPerNode(withDistantNode4)).toEqual([1, 0, 0, 0, 1]);
  });

  it("is always rebroadcast by routers first and by late routers last, and never by muted clients", () => {
    const roles = { router: ["node-4", "node-5"], routerLate: ["node-3"], clientMute: ["node-1"], repeater: 0 };
    const network = networkOf(cliqueOf(7), { roles });
    expect(transmissionsPerNode(network)).toEqual([1, 0, 0, 1, 1, 1, 0]);
    const order = [3, 4, 5].toSorted((a, b) => lastSentUs(network, a) - lastSentUs(network, b));
    expect(order).toEqual([4, 5, 3]);
  });
});

describe("the role clientBase", () => {
  it("always relays for its favourites, and for other nodes only like a client", () => {
    const sent = (favourites: readonly string[]) =>
      transmissionsPerNode(networkOf(cliqueOf(5), { roles: { clientBase: ["node-3"] }, favourites }));
    expect(sent(["node-0"])).toEqual([1, 1, 0, 1, 0]);
    expect(sent(["node-2"])).toEqual([1, 1, 0, 0, 0]);
    const warningsFor = (favourites: readonly string[]) =>
      meshtastic.diagnostics!(
        defaultsOf(meshtastic.parameters, { roles: { clientBase: ["node-3"] }, favourites }),
        context,
      );
    expect(warningsFor([])).toHaveLength(1);
    expect(warningsFor(["node-0"])).toEqual([]);
    expect(warningsFor([])).toMatchObject([{ code: "ignored-setting", path: "protocols.*.roles.clientBase" }]);
  });
});

describe("routers that are favourites", () => {
  const roles = { router: ["node-2", "node-3"], clientBase: ["node-4"] };

  it("do not decrement the hop limit between them, so packets travel further", () => {
    const reached = (favourites: readonly string[]) => {
      const network = networkOf(lineOf(10), { roles, favourites });
      transmissionsPerNode(network);
      return network.hosts.filter((host) => host.deliveries.length > 0).length;
    };
    expect(reached([])).toBe(4);
    // The hops from node 2 to 3 and from 3 to 4 are free if the sender is a favourite.
    expect(reached(["node-2"])).toBe(5);
    expect(reached(["node-2", "node-3"])).toBe(6);
    // A hop after a client is never free.
    expect(reached(["node-1", "node-4"])).toBe(4);
  });
});

/** The time of a node's last transmission. A fake host's clock advances only on its own events, so the network records this. */
function lastSentUs(network: FakeNetwork, node: number): number {
  return network.sentUs[node].at(-1)!;
}
