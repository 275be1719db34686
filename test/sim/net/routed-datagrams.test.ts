/** Multi-hop datagrams over abstract links. `PLAIN` is a lossless line with node 0 as the gateway; `worldRecipe` is a random network. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import type { WorldSpec } from "../../../sim/world-spec.ts";
import { toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../../support/worlds.ts";

/** Every node sends a datagram filled with its number to its gateway, which echoes it. Logs arrivals as "receiver length origin". */
function echoes(bytes: number, arrivals: string[]) {
  return toyProtocol((host) => ({
    start: () => host.setTimer(0, 1_000_000),
    onTimer: () =>
      !host.isGateway && host.sendDatagram!(new Uint8Array(bytes).fill(Number(host.name.slice("node-".length)))),
    onDatagram: (datagram, from) => {
      arrivals.push(`${host.name} ${datagram.length} node-${datagram[0]}`);
      if (host.isGateway) host.sendDatagram!(datagram, from);
    },
  }));
}

/** The log of `echoes` if nothing is lost or duplicated. */
function allArrivals({ nodes }: WorldSpec, bytes: number): string[] {
  const gateway = nodes.find(({ isGateway }) => isGateway)!.name;
  return nodes.flatMap(({ name, isGateway }) =>
    isGateway ? [] : [`${gateway} ${bytes} ${name}`, `${name} ${bytes} ${name}`],
  );
}

describe("a datagram to the gateway", () => {
  it.each([1, 60, 600])("of %i bytes is routed over several hops, as is the reply", (bytes) => {
    const arrivals: string[] = [];
    const spec = worldOf({ ...PLAIN, nodes: 5 });
    new World(spec, echoes(bytes, arrivals)).run();
    expect(arrivals.sort()).toEqual(allArrivals(spec, bytes).sort());
  });

  it("arrives at most once, and its reply at most once and only at its sender, in small random networks", async () => {
    await fc.assert(
      fc.property(worldRecipe, fc.constantFrom(10, 200), (recipe, bytes) => {
        const arrivals: string[] = [];
        const spec = worldOf(recipe);
        new World(spec, echoes(bytes, arrivals)).run();
        expect(allArrivals(spec, bytes)).toEqual(expect.arrayContaining(arrivals));
        expect(arrivals).toEqual([...new Set(arrivals)]);
      }),
      { numRuns: 30 },
    );
  });

  it("is counted as malformed if the protocol has no datagram handler", () => {
    const noted: string[] = [];
    const deaf = toyProtocol((host) => ({
      start: () => host.setTimer(0, 1_000_000),
      onTimer: () => !host.isGateway && host.sendDatagram!(new Uint8Array(5)),
    }));
    new World(worldOf({ ...PLAIN, nodes: 3 }), deaf, [{ noted: (_node, fact) => noted.push(fact) }]).run();
    expect(noted).toEqual(["malformed", "malformed"]);
  });
});
