import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { World } from "../../../sim/world.ts";
import { toyProtocol } from "../../support/toy-protocols.ts";
import { PLAIN, worldOf, worldRecipe } from "../../support/worlds.ts";

/** Every node sends a datagram to its gateway, which echoes it. Logs each arrival in `at` as "receiver length isOwnReplyOrAtGateway". */
function echoes(bytes: number, at: string[]) {
  return toyProtocol((host) => ({
    start: () => host.setTimer(0, 1_000_000),
    onTimer: () => !host.isGateway && host.sendDatagram!(new Uint8Array(bytes).fill(host.name.length)),
    onDatagram: (datagram, from) => {
      at.push(`${host.name} ${datagram.length} ${datagram[0] === host.name.length || host.isGateway}`);
      if (host.isGateway) host.sendDatagram!(datagram, from);
    },
  }));
}

describe("a datagram to the gateway", () => {
  it.each([1, 60, 600])("of %i bytes is routed over several hops, as is the reply", (bytes) => {
    const at: string[] = [];
    const spec = worldOf({ ...PLAIN, nodes: 5 });
    new World(spec, echoes(bytes, at)).run();
    const names = spec.nodes.filter(({ isGateway }) => !isGateway).map(({ name }) => name);
    const gateway = spec.nodes.find(({ isGateway }) => isGateway)!.name;
    expect(at.sort()).toEqual(
      [...names.map(() => `${gateway} ${bytes} true`), ...names.map((name) => `${name} ${bytes} true`)].sort(),
    );
  });

  it("causes no more than one arrival and one reply per node in total, in small random networks", () => {
    fc.assert(
      fc.property(worldRecipe, fc.constantFrom(10, 200), (recipe, bytes) => {
        const at: string[] = [];
        new World(worldOf(recipe), echoes(bytes, at)).run();
        expect(at.filter((one) => one.endsWith("false"))).toEqual([]);
        expect(at.length).toBeLessThanOrEqual(2 * (recipe.nodes - 1));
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
