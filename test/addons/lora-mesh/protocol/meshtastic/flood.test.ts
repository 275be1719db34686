import { describe, expect, it } from "vitest";
import { meshtastic } from "../../../../../src/addons/lora-mesh/protocol/meshtastic/meshtastic.ts";
import { defaultsOf } from "../../../../support/defaults.ts";
import { FakeNetwork, lineOf } from "../../../../support/fake-network.ts";

const context = { encoder: undefined, epochMs: 0, audience: "all" } as const;
const quiet = { nodeInfo: "off", position: "off", deviceMetrics: "off", text: "off" };

function networkOf(neighbours: readonly (readonly number[])[], settings: object = {}, snrDb = (_from: number) => -5) {
  const given = defaultsOf(meshtastic.parameters, {
    background: quiet,
    report: { kind: "change", delta: 1, heartbeat: "off" },
    ...settings,
  });
  // The n-th of a few nodes draws n tenths: no two send at one time.
  return new FakeNetwork(meshtastic.build(given, context), neighbours, (i) => ({
    draws: [i / 10],
    signalToNoiseDb: snrDb,
  }));
}

const ringOf = (length: number) =>
  Array.from({ length }, (_, i) => [(i + length - 1) % length, (i + 1) % length].sort((a, b) => a - b));
const cliqueOf = (length: number) =>
  Array.from({ length }, (_, i) => Array.from({ length }, (_, j) => j).filter((j) => j !== i));

/** How often each node has sent something once node 0 has reported a reading. */
function sentAfter(network: FakeNetwork): readonly number[] {
  network.sample(0, 20);
  network.settle();
  return network.hosts.map((_, i) => network.transmissionsOf(i));
}

describe("a managed flood", () => {
  it("travels a line as far as its hops go, and everyone on the way repeats it", () => {
    const network = networkOf(lineOf(7));
    expect(sentAfter(network)).toEqual([1, 1, 1, 1, 0, 0, 0]);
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

  it("is repeated by one node where all hear each other", () => {
    const network = networkOf(cliqueOf(8));
    expect(sentAfter(network)).toEqual([1, 1, 0, 0, 0, 0, 0, 0]);
    expect(network.hosts.map((host) => host.count("withheld"))).toEqual([0, 0, 1, 1, 1, 1, 1, 1]);
  });

  it("is not repeated where both ends of a ring meet", () => {
    expect(sentAfter(networkOf(ringOf(6), { hopLimit: 7 }))).toEqual([1, 1, 1, 0, 1, 1]);
  });

  it("is repeated by who heard it worst", () => {
    const network = networkOf(cliqueOf(5), {}, () => 10);
    const far = networkOf(cliqueOf(5), {}, () => 10);
    Object.assign(far.hosts[4], { signalToNoiseDb: () => -20 });
    expect(sentAfter(network)).toEqual([1, 1, 0, 0, 0]);
    expect(sentAfter(far)).toEqual([1, 0, 0, 0, 1]);
  });

  it("is repeated by routers first and always, by late ones after everyone, and by mute ones never", () => {
    const roles = { router: ["node-4", "node-5"], routerLate: ["node-3"], clientMute: ["node-1"], repeater: 0 };
    const network = networkOf(cliqueOf(7), { roles });
    expect(sentAfter(network)).toEqual([1, 0, 0, 1, 1, 1, 0]);
    const order = [3, 4, 5].toSorted((a, b) => lastSentUs(network, a) - lastSentUs(network, b));
    expect(order).toEqual([4, 5, 3]);
  });
});

describe("a base", () => {
  it("always relays for its favourites, after everyone else, and for others as a client", () => {
    const sent = (favourites: readonly string[]) =>
      sentAfter(networkOf(cliqueOf(5), { roles: { clientBase: ["node-3"] }, favourites }));
    expect(sent(["node-0"])).toEqual([1, 1, 0, 1, 0]);
    expect(sent(["node-2"])).toEqual([1, 1, 0, 0, 0]);
    const said = (favourites: readonly string[]) =>
      meshtastic.warnings!(
        defaultsOf(meshtastic.parameters, { roles: { clientBase: ["node-3"] }, favourites }),
        context,
      );
    expect([said([]).length, said(["node-0"]).length]).toEqual([1, 0]);
  });
});

describe("routers that are favourites", () => {
  const roles = { router: ["node-2", "node-3"], clientBase: ["node-4"] };

  it("use up no hop between them, so that packets get farther", () => {
    const reached = (favourites: readonly string[]) => {
      const network = networkOf(lineOf(10), { roles, favourites });
      sentAfter(network);
      return network.hosts.filter((host) => host.deliveries.length > 0).length;
    };
    expect(reached([])).toBe(4);
    // Node 3 spares the hop after node 2, and node 4 the one after node 3.
    expect(reached(["node-2"])).toBe(5);
    expect(reached(["node-2", "node-3"])).toBe(6);
    // Nobody spares a hop after a client.
    expect(reached(["node-1", "node-4"])).toBe(4);
  });
});

/** A node's clock stands still while nothing happens to it: it is read as soon as it has sent. */
function lastSentUs(network: FakeNetwork, node: number): number {
  return network.sentUs[node].at(-1)!;
}
