/** Extends the generated scenarios to studies for `tune`, with limits, a group and measured links. */
import * as fc from "fast-check";
import { arbitraryRow, FACTORS, isAccepted, periods, type Row, scenarioOf, writeInput } from "./scenarios.ts";

/** Good links, by the column of their table. */
const LINKS = { pathLoss: 70, rssi: -70, pdr: 0.98 };
/** The settings in which a group differs. */
const GROUPS = { named: {}, "own-battery": { battery: { capacity: "100 mAh" } }, "own-power": { txPower: "0 dBm" } };

const STUDY_FACTORS = { links: ["none", ...Object.keys(LINKS)], group: ["none", ...Object.keys(GROUPS)] };
export type StudyRow = Row & { readonly [factor in keyof typeof STUDY_FACTORS]: string };
export type Levels = Partial<typeof FACTORS & typeof STUDY_FACTORS>;

const without = (levels: string[], ...omitted: string[]) => levels.filter((one) => !omitted.includes(one));

/** A search takes dozens of runs, so the costly levels are left out. Most protocols refuse destinations. */
const USUAL: Levels = {
  protocol: without(
    FACTORS.protocol,
    "program",
    "firmware",
    "full-stack",
    "resonance-aligned",
    "inference",
    "latent-stream",
  ),
  workload: ["episodes", "csv", "periodic", "poisson"],
  mobility: ["none"],
  fault: without(FACTORS.fault, "babbling"),
  gateways: ["1", "2"],
  subscribers: ["sink"],
  destinations: ["none"],
  // A study has groups of its own.
  silent: ["none"],
  battery: ["lasts"],
  // Its limits presume good links, prompt nodes and a report from each.
  processing: ["none"],
  scope: ["own"],
  loss: ["none"],
};

/** The levels with which a study is certain to have some features. It may have the others too. */
export const FEATURES: { readonly [features: string]: Levels } = {
  "an outage and measured links": {
    fault: ["gateway-down", "down", "jammed", "partition"],
    links: Object.keys(LINKS),
    workload: ["periodic"],
  },
  "a group and a filter": {
    group: Object.keys(GROUPS),
    protocol: ["deadband", "prediction", "mqtt-deadband", "mqtt-sn", "coap", "resonance"],
    workload: ["episodes"],
    fault: ["none"],
  },
  "a recording and a user's module": { workload: ["csv"], protocol: ["module"] },
  "addressed traffic": {
    destinations: without(FACTORS.destinations, "none"),
    protocol: ["send-all", "deadband", "mqtt", "mqtt-sn", "module"],
  },
};

/** Rows whose studies `validate` accepts without `tune`. */
export function arbitraryStudyRow(levels: Levels): fc.Arbitrary<StudyRow> {
  const { links, group, ...others } = { ...STUDY_FACTORS, ...USUAL, ...levels };
  return fc
    .tuple(arbitraryRow(others), fc.constantFrom(...links), fc.constantFrom(...group))
    .map(([row, links, group]) => ({ ...row, links, group }))
    .filter((row) => isAccepted(studyOf(row)));
}

function linksOf(column: string, prefix: string) {
  const file = `./${prefix}-${column}.csv`;
  const rows = [1, 2, 3, 4].map((node) => `${prefix}-${node},${prefix}-${node + 1},${LINKS[column]}`);
  writeInput(file, [`from,to,${column}`, ...rows].join("\n"));
  return { file };
}

/** The study of a row. The options are its names, and a limit that no candidate comes near. */
export function studyOf(row: StudyRow, { prefix = "node", group = "far", protocol = "subject", farLimit = 1e4 } = {}) {
  const scenario = JSON.parse(JSON.stringify(scenarioOf(row)).replaceAll('"node-', `"${prefix}-`));
  const hasGroup = row.group !== "none";
  const groups = [{ name: group, who: [`${prefix}-1`, `${prefix}-2`], ...GROUPS[row.group] }];
  return {
    ...scenario,
    nodes: { ...scenario.nodes, prefix, ...(hasGroup && { groups }) },
    ...(row.links !== "none" && { channel: { ...scenario.channel, links: linksOf(row.links, prefix) } }),
    // The shelf life of a larger battery would make many candidates equal.
    battery: { capacity: "200 mAh" },
    // A search's runs last three heartbeat intervals.
    ...(scenario.sensor && { reporting: { silence: periods(row, 11) } }),
    // Without a tolerance, a filter's ladder would depend on the drawn readings.
    ...(scenario.sensor && { audience: { tolerance: 4 } }),
    // A shorter fault of one node would hide in the noise.
    ...(scenario.faults?.[0].for && { faults: [{ ...scenario.faults[0], for: periods(row, 8) }] }),
    protocols: { [protocol]: scenario.protocols.subject },
    verdict: {
      // If the receiver is always on, no step gains 1 % of the lifetime, and a search would keep its starting values.
      by: ["links", "always-on", "wifi-awake", "lora"].includes(row.radio) ? "bytes" : "lifetime",
      require: [
        `${hasGroup ? `groups.${group}.` : ""}deliveryRatio >= 80 %`,
        `p90 latency <= ${periods(row, 0.1)}`,
        ...(scenario.sensor ? ["overallNrmse <= 0.1"] : []),
        `messagesPerNodeHour <= ${farLimit}`,
      ],
    },
  };
}
