import { expect, it } from "vitest";
import { runText } from "../support/scenarios.ts";

const SITE = `
duration: 10 min
nodes: { count: 5, gateways: 0, bootSpread: 0 s }
topology: { kind: line, link: ideal }
traffic: { kind: periodic, every: 1 min, size: 12 B }
audience: all
protocols: { p: { kind: send-all, route: flood } }`;

it.each([
  [1, 0],
  [2, 1 / 5],
  [3, 3 / 5],
  [4, 1],
])("on a line of five nodes, floods of %i hops reach everyone from a share of %d of them", (ttl, share) => {
  expect(runText(SITE, [`protocols.p.ttl=${ttl}`]).protocols.p.metrics.reach.all).toBeCloseTo(share, 1);
});
