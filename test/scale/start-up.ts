/** The law of start-up: each node that reaches a gateway aligns and locks in a time that is linear in the hops. */
import { expect } from "vitest";
import { loadScenario, run } from "../../src/index.ts";
import { hopsIn, LOW_POWER_RADIO, SITE, STACK, silentGroup } from "./large-sites.ts";

/** Our choices: the faults and a start; then, for each hop, half as much again as a lossless line takes (6.8 and 3.5 s). */
const START_S = 400;
const HOP_S = { aligned: 10, locked: 5 };

function networkOf(layout, count) {
  const side = `${Math.round(28 * Math.sqrt(count))} m`;
  const placement = {
    grid: { kind: "grid", spacing: "35 m" },
    line: { kind: "line", spacing: "35 m" },
    random: { kind: "random", width: side, height: side },
    clusters: { kind: "clusters", clusters: Math.ceil(count / 8), radius: "45 m", width: side, height: side },
  }[layout];
  if (placement === undefined) return { topology: { kind: "small-world", neighbours: 4, rewire: "2 %" } };
  return { placement, pathLoss: { exponent: 3, shadowing: "0 dB" } };
}

/** @returns the greatest distance from a gateway, in hops */
export function expectStartUp({ seed, count, layout, gateways, lossPercent, driftPpm, faults }) {
  const { placement, pathLoss, topology } = networkOf(layout, count);
  const loss = lossPercent > 0 ? { kind: "gilbert-elliott", rate: `${lossPercent} %`, burst: "200 ms" } : undefined;
  const siteFor = (durationS) => ({
    ...SITE,
    seed,
    duration: `${durationS} s`,
    nodes: { count, gateways, placement, clockDrift: `${driftPpm} ppm`, groups: [silentGroup(count, 20)] },
    topology,
    radio: LOW_POWER_RADIO,
    channel: { pathLoss, loss },
  });
  const graph = run(loadScenario({ ...siteFor(1), protocols: { "send-all": {} } })).tables;
  const hopsFrom = hopsIn(graph.links);
  const depths = hopsFrom(graph.nodes.node.filter((_, row) => graph.nodes.isGateway[row]));
  const depth = Math.max(...depths.values());
  // A second search, from the farthest node of the first, rarely underestimates the diameter.
  const farthest = [...hopsFrom([[...depths.keys()].at(-1)]).keys()].at(-1);
  const diameter = Math.max(...hopsFrom([farthest]).values());

  const durationS = START_S + Math.max(HOP_S.aligned * depth, HOP_S.locked * diameter);
  // The control runs of the invariant `recovery` would double the cost.
  const check = { recovery: `${durationS} s` };
  const scenario = loadScenario({ ...siteFor(durationS), faults, check, protocols: { resonance: STACK } });
  const { result, tables } = run(scenario, { isChecked: true });
  expect(result.protocols.resonance.violations).toEqual([]);

  const { node, isGateway, alignedS, lockedS } = tables.nodes;
  const late = node.flatMap((name, row) => {
    if (isGateway[row] || !depths.has(name)) return [];
    const isInTime =
      alignedS[row] <= START_S + HOP_S.aligned * depths.get(name) && lockedS[row] <= START_S + HOP_S.locked * diameter;
    return isInTime ? [] : { name, hops: depths.get(name), alignedS: alignedS[row], lockedS: lockedS[row] };
  });
  expect(late.slice(0, 5), `${late.length} late nodes, diameter ${diameter}`).toEqual([]);
  return depth;
}
