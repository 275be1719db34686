/** What must hold for any combination of features. Each law returns its violations, and `undefined` where it does not apply. */
import { isDeepStrictEqual } from "node:util";
import { World } from "../../../sim/world.ts";
import { loadScenario, run } from "../../../src/index.ts";
import { build, partOf } from "../../../src/run/setup/build.ts";
import { fileOf, isAccepted, periods, protocolOf, type Row, scenarioOf } from "./scenarios.ts";

export const simulate = (scenario: object, isChecked = false) =>
  run(loadScenario(fileOf(scenario)), { isChecked }).result;

/** The world of a scenario's first protocol, before its first event. */
export function createWorld(data: object, takesShortcuts: boolean): World {
  const { scenario, text } = loadScenario(fileOf(data));
  const built = build(scenario, text);
  const [{ name, protocol, changes }] = built.protocols;
  return new World({ ...partOf(built, name).world, takesShortcuts }, protocol, [], changes);
}

/** Broken twins pass a simulator with a defect. */
export type Law = (row: Row, simulator?: typeof simulate) => string[] | undefined;

const withNodes = (scenario, nodes: object) => ({ ...scenario, nodes: { ...scenario.nodes, ...nodes } });

function differences(one, other): string[] {
  const metrics = Object.keys({ ...one.metrics, ...other.metrics }).filter(
    (name) => !isDeepStrictEqual(one.metrics[name], other.metrics[name]),
  );
  return one.digest === other.digest ? metrics : ["digest", ...metrics];
}

const passesChecks: Law = (row, simulator = simulate) =>
  simulator(scenarioOf(row), true).protocols.subject.violations!.map((one) => JSON.stringify(one));

const countsEachByteOnce: Law = (row, simulator = simulate) => {
  const scenario = { ...scenarioOf(row), warmup: periods(row, 2) };
  if (!isAccepted(scenario)) return undefined;
  const { bytesByPurpose, bytesOnAir } = simulator(scenario).protocols.subject.metrics;
  const parts = Object.values(bytesByPurpose);
  const isSplit = parts.every((bytes) => bytes >= 0) && parts.reduce((a, b) => a + b) === bytesOnAir;
  return isSplit ? [] : [`${JSON.stringify(bytesByPurpose)} against ${bytesOnAir}`];
};

const needsNoShortcuts: Law = (row, simulator = simulate) => {
  const scenario = scenarioOf(row);
  const stepped = createWorld(scenario, false);
  stepped.run();
  return simulator(scenario).protocols.subject.digest === stepped.digest.total() ? [] : ["digest"];
};

const nobodyMoves: Law = (row, simulator = simulate) => {
  const standing = scenarioOf({ ...row, mobility: "none" });
  if (row.radio === "links" || !isAccepted(standing)) return undefined;
  const withKey = withNodes(standing, { mobility: { kind: "random-waypoint", speed: "1 m/s", share: "0 %" } });
  return differences(simulator(standing).protocols.subject, simulator(withKey).protocols.subject);
};

/** Without a written `scan`, Bluetooth mesh would choose the network for all protocols. */
function withWrittenScan(scenario) {
  if (scenario.radio?.kind !== "ble") return scenario;
  const { scan } = loadScenario(fileOf(scenario)).scenario.settings.radio;
  return { ...scenario, radio: { ...scenario.radio, scan } };
}

const ignoresOthers: Law = (row, simulator = simulate) => {
  const alone = withWrittenScan(scenarioOf(row));
  // The first two can change the defaults of a radio.
  const others = ["mqtt", "bluetooth-mesh", "gossip"].map((protocol) => protocolOf({ ...row, protocol }));
  const together = [...others, protocolOf(row)]
    .map((other) => ({ ...alone, protocols: { other, renamed: protocolOf(row) } }))
    .find(isAccepted)!;
  return differences(simulator(alone).protocols.subject, simulator(together).protocols.renamed);
};

/** Differences that count as none: in energy, the margin of a tie; in the PDR, about three messages of a run. */
const MARGINS = { energy: 0.05, pdr: 0.02 };
const SEEDS = 8;
/** Student's t for 7 degrees of freedom at 99 %, two-sided. */
const T_99 = 3.499;
/** Below this PDR on good links, the channel is congested or nodes sleep through their messages. */
const UNCONGESTED_PDR = 0.9;

/**
 * Compares a settled, standing network without faults, groups or losses with a variation of it, by paired seeds.
 * @returns the changes that exceed their margin by more than the noise, such as "pdr falls"
 */
function significantChanges(row: Row, nodes: object, simulator: typeof simulate): string[] | undefined {
  const base = {
    ...scenarioOf({ ...row, mobility: "none", fault: "none", silent: "none", battery: "lasts", loss: "none" }),
    duration: periods(row, 130),
    warmup: periods(row, 100),
  };
  const varied = withNodes(base, nodes);
  if (row.workload === "saturated" || !isAccepted(base) || !isAccepted(varied)) return undefined;
  const measure = (scenario: object, seed: number) => {
    const { energyJ, settledDeliveryRatio } = simulator({ ...scenario, seed: String(seed) }).protocols.subject.metrics;
    return { energy: Math.log(energyJ), pdr: settledDeliveryRatio ?? 1 };
  };
  const first = measure(base, 1);
  if (first.pdr < UNCONGESTED_PDR) return undefined;
  const pairs = [[first, measure(varied, 1)]];
  return Object.entries(MARGINS).flatMap(([figure, margin]) => {
    if (Math.abs(pairs[0][1][figure] - first[figure]) <= margin) return [];
    for (let seed = pairs.length + 1; seed <= SEEDS; seed++) pairs.push([measure(base, seed), measure(varied, seed)]);
    const changes = pairs.map(([before, after]) => after[figure] - before[figure]);
    const mean = changes.reduce((a, b) => a + b) / SEEDS;
    const standardError = Math.hypot(...changes.map((one) => one - mean)) / Math.sqrt(SEEDS * (SEEDS - 1));
    return Math.abs(mean) > margin + T_99 * standardError ? [`${figure} ${mean > 0 ? "rises" : "falls"}`] : [];
  });
}

const creeping: Law = (row, simulator = simulate) =>
  significantChanges(
    row,
    { mobility: { kind: "gauss-markov", speed: "0.001 m/s", every: periods(row, 1) } },
    simulator,
  );

const furtherGateway: Law = (row, simulator = simulate) => {
  // The further gateway would subscribe too, but the guests send to only one.
  if (row.subscribers === "all" && !("kind" in protocolOf(row))) return undefined;
  // As a subscriber it also rebroadcasts, and a managed flood then withholds copies that the ends of a line need.
  if (row.subscribers === "all" && row.protocol === "meshtastic" && row.layout === "multi-hop") return undefined;
  const changes = significantChanges(row, { gateways: Number(row.gateways) + 1 }, simulator);
  return changes?.filter((change) => change === "pdr falls");
};

const warnsOfLosses: Law = (row, simulator = simulate) => {
  const { protocols, diagnostics } = simulator(scenarioOf(row));
  const pdr = protocols.subject.metrics.deliveryRatio ?? 1;
  const hasWarning = diagnostics!.some(({ level, protocol }) => level === "warning" && protocol === "subject");
  return pdr >= 0.5 || hasWarning ? [] : [`no warning at a PDR of ${pdr}`];
};

const keepsNumbers: Law = (row, simulator = simulate) => {
  if (row.silent === "none" && row.battery === "lasts") return undefined;
  const hasNaN = (value): boolean =>
    value instanceof Object ? Object.values(value).some(hasNaN) : Number.isNaN(value);
  const { metrics } = simulator(scenarioOf(row)).protocols.subject;
  return Object.keys(metrics).filter((name) => hasNaN(metrics[name]));
};

export const LAWS = {
  passesChecks,
  keepsNumbers,
  warnsOfLosses,
  countsEachByteOnce,
  needsNoShortcuts,
  nobodyMoves,
  ignoresOthers,
  creeping,
  furtherGateway,
};

/** The violations of all laws in a row, each after the name of its law. */
export function findViolations(row: Row): string[] {
  // Several laws compare their variation with the same run.
  const results = new Map();
  const simulateOnce = (scenario: object, isChecked = false) => {
    const key = JSON.stringify([scenario, isChecked]);
    if (!results.has(key)) results.set(key, simulate(scenario, isChecked));
    return results.get(key);
  };
  return Object.entries(LAWS).flatMap(([name, law]) =>
    (law(row, simulateOnce) ?? []).map((text) => `${name}: ${text}`),
  );
}
