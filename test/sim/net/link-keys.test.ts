/** RNG keys of a link: `frame` for each direction's draws, and `state` for those that both directions share. */
import { expect, it } from "vitest";
import { deriveKey, deriveKeyFrom, RngKeyArray, streamKey } from "../../../models/base/random.ts";
import { LinkKeys, undirectedKey } from "../../../sim/net/link-keys.ts";

const NODES = 6;

it("a link's keys are derived from the seed and its endpoints, also after reseeding", () => {
  const nodeKeys = new RngKeyArray(NODES, (node) => deriveKey(streamKey("nodes", "node"), `node-${node}`));
  const links = new LinkKeys("first", nodeKeys);
  for (const seed of ["first", "second"]) {
    if (seed !== "first") links.reseed(seed);
    const lossKey = streamKey(seed, "link-loss");
    const stateKey = deriveKeyFrom(lossKey, streamKey(seed, "link-latency"));
    for (let from = 0; from < NODES; from++) {
      for (let to = 0; to < NODES; to++) {
        const [a, b] = [nodeKeys.at(from), nodeKeys.at(to)];
        const frame = deriveKeyFrom(deriveKeyFrom(lossKey, a), b);
        expect(links.of(from, to)).toEqual({ frame, state: undirectedKey(stateKey, a, b) });
      }
    }
  }
});
