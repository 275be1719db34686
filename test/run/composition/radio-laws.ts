/**
 * Laws that a hidden rule of the radio would break. Each returns its violations, and `undefined` where it does not apply.
 * Their margins are wide, since they look for rules that decide a comparison.
 */
import { meanOf, sumBy } from "../../../models/base/sums.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { FAR_M, floods, hasSlots, pointsOf, type Site, scenarioOf } from "./radio-sites.ts";
import { fileOf, isAccepted } from "./scenarios.ts";

export type RadioLaw = (site: Site) => string[] | undefined;

function simulate(scenario: object, seed = 1) {
  const { result, tables } = run(loadScenario(fileOf({ ...scenario, seed: String(seed) })));
  return { metrics: result.protocols.subject.metrics, ...tables };
}

/** Each figure on a scale on which its margin is a difference, and more is better. */
function figuresOf(scenario: object, seed: number) {
  const { settledDeliveryRatio, updateLatencyS, energyJ } = simulate(scenario, seed).metrics;
  return { pdr: settledDeliveryRatio ?? 0, latency: -Math.log(updateLatencyS?.mean ?? 1), energy: -Math.log(energyJ) };
}

const CONFIRMING_SEEDS = [2, 3, 4, 5, 6, 7];
/** Student's t for 5 degrees of freedom at 99 %, one-sided. */
const T_99 = 3.365;

/** The figures that differ by more than their margin and the noise, such as "pdr is worse". One seed screens, and six others confirm. */
function confirmedChanges(base: object, varied: object, margins: { [figure: string]: number }): string[] {
  const pairOf = (seed: number) => [figuresOf(base, seed), figuresOf(varied, seed)];
  const [before, after] = pairOf(1);
  const suspects = Object.keys(margins).filter((figure) => Math.abs(after[figure] - before[figure]) > margins[figure]);
  const pairs = suspects.length === 0 ? [] : CONFIRMING_SEEDS.map(pairOf);
  return suspects.flatMap((figure) => {
    const changes = pairs.map(([first, second]) => second[figure] - first[figure]);
    const mean = meanOf(changes);
    const standardError =
      Math.hypot(...changes.map((change) => change - mean)) / Math.sqrt(pairs.length * (pairs.length - 1));
    const isConfirmed = Math.abs(mean) > Math.max(margins[figure], T_99 * standardError);
    return isConfirmed ? [`${figure} is ${mean > 0 ? "better" : "worse"}`] : [];
  });
}

/** The nodes whose frames, deliveries or energy differ. Gateways are left out, since their beacons carry the network's size. */
function changedNodes(site: Site, first: object, second: object): string[] {
  const [before, after] = [first, second].map((scenario) => simulate(scenario).nodes);
  return before.node.filter((name, row) => {
    if (!(Number(name.slice("node-".length)) <= site.count)) return false;
    const other = after.node.indexOf(name);
    return ["framesOnAir", "deliveries", "transmitJ", "receiveJ", "idleListeningJ", "cpuJ"].some(
      (column) => Math.abs(before[column][row] - after[column][other]) > 1e-6 * before[column][row],
    );
  });
}

/** A silent node 9 km away changes nothing for the others, whatever its check interval. */
const bystander: RadioLaw = (site) => {
  const far = `node-${site.count + 1}`;
  const alone = scenarioOf(site, 15);
  const beside = scenarioOf(site, 15, [...pointsOf(site), [FAR_M, 0]]);
  const nodes = { ...beside.nodes, ...(site.workload === "readings" && { groups: [{ who: [far], sensor: "none" }] }) };
  if (!isAccepted(alone)) return undefined;
  const changed = changedNodes(site, alone, { ...beside, nodes });
  if (site.layout !== "star" || site.leaves === "none") return changed;
  // The far node is the only relay, so `listening` is its setting alone.
  const [often, rarely] = ["50 ms", "2 s"].map((interval) => ({
    ...beside,
    nodes: { ...nodes, relays: [far] },
    radio: { ...beside.radio, listening: { kind: "lpl", interval } },
  }));
  return [...changed, ...changedNodes(site, often, rarely).map((name) => `${name}, by the interval`)];
};

/** The outcomes after which no MAC sends a frame again. */
const FINAL_LOSSES = [
  ...["queue-full", "cell-full", "channel-access-failure", "no-acknowledgement", "not-synchronised"],
  ...["no-parent", "child-lost", "sender-died"],
];
const FINAL_FACTS = [
  ...["overflow", "crowded-out", "given-up", "outdated", "no-subscriber", "too-long", "not-routed", "hop-limit"],
  ...["not-reassembled", "session-lost", "powered-off"],
];

/** Routed messages that reached nobody never outnumber the drops that were counted. */
const conservation: RadioLaw = (site) => {
  const scenario = scenarioOf(site);
  // No bridged broker knows that a destination has a subscription at none of them.
  const isBridged = site.direction === "down" && site.gateways > 1 && /^(sn|mqtt)/.test(site.protocol);
  if (floods(site) || isBridged || !isAccepted(scenario)) return undefined;
  const { metrics, messages } = simulate(scenario);
  // Under RPL, a node can lack a route until the end, and its session then still holds its latest messages.
  const mayWait = (row: number) =>
    site.routing === "rpl" &&
    !messages.origin.some(
      (origin, later) => later > row && origin === messages.origin[row] && messages.deliveries[later] > 0,
    );
  const settledS = Number.parseFloat(scenario.duration) - Math.max(60, 2 * (metrics.latencyS?.max ?? 0));
  const lost = messages.origin.filter(
    (_, row) => messages.deliveries[row] === 0 && messages.sentS[row] < settledS && !mayWait(row),
  );
  const counted =
    metrics.droppedAtSource +
    sumBy(FINAL_LOSSES, (name) => metrics.losses[name] ?? 0) +
    sumBy(FINAL_FACTS, (name) => metrics.facts[name] ?? 0);
  return lost.length > counted ? [`${lost.length} messages are lost, and ${counted} counted`] : [];
};

/** The order in which the nodes are listed changes no total, and a loss that is equal on all links changes no precomputed route. */
const reversedList: RadioLaw = (site) => {
  // Retries would hide the effect, and the fault names its node.
  const clean = { ...site, lossPercent: 0, sizeBytes: 12, fault: site.fault === "node" ? "none" : site.fault };
  // TSCH's links reach further, and routes need real hops.
  const stretch = hasSlots(site) && !floods(site) ? 1.6 : 1;
  const points = pointsOf(site).map((point) => point.map((length) => stretch * length));
  const [written, reversed] = [points, points.toReversed()].map((listed) => scenarioOf(clean, 40, listed));
  if (site.layout === "star" || site.direction === "down" || !isAccepted(written)) return undefined;
  // A moving leaf chooses its parent while the network runs.
  const [parents, lossyParents] = [0, site.lossPercent].map((lossPercent) =>
    simulate(
      scenarioOf({ ...site, lossPercent, routing: "known", fault: "none", moving: "none" }, 1),
    ).nodes.parent.join(),
  );
  return [
    ...confirmedChanges(written, reversed, { pdr: 0.05, latency: Math.log(1.25), energy: Math.log(1.1) }),
    ...(parents === lossyParents ? [] : ["the routes differ"]),
  ];
};

/**
 * Where bare datagrams arrive, a session or an acknowledgement loses no more. Beyond these bounds, congestion is real, and so is the loss of
 * a session when its gateway restarts.
 */
const sessions: RadioLaw = (site) => {
  // TSCH's back-offs exceed TCP's timeout sooner, whose repeats then fill the cells.
  const lossPercent = Math.min(site.lossPercent, hasSlots(site) ? 10 : 30);
  // On a path of fading links that barely wake their receivers, retries outlast every protocol's timeout.
  const fading = site.layout === "star" ? site.fading : "none";
  const bounded = { ...site, routing: "known", sizeBytes: 12, lossPercent, fading };
  const [bare, session] = [{ ...bounded, protocol: "udp" }, bounded].map((each) => scenarioOf(each));
  if (!/^(sn\d|mqtt|coap)/.test(site.protocol) || site.fault === "gateway") return undefined;
  if (!isAccepted(bare) || !isAccepted(session) || figuresOf(bare, 1).pdr < 0.9) return undefined;
  return confirmedChanges(bare, session, { pdr: 0.1 }).filter((change) => change.endsWith("worse"));
};

export const RADIO_LAWS = { bystander, conservation, reversedList, sessions };
