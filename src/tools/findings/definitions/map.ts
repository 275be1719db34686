/** The sites at which the protocols are compared. Each is one tuned sweep, which also tests its choices under the usual conditions. */
import type { Recording, Studies } from "../definition.ts";
import { summariseTunedStudy } from "../tuned-summary.ts";

/** The receivers of these two nodes fail during the trace, which the importer would average into poor links. */
const FAILED_NODES = ["7", "35"];
const GRENOBLE_TRACE: Recording = {
  variable: "RESONANCE_DEPLOYMENTS",
  file: "iotlab-k7/first-day.k7.gz",
  setting: "topology.path",
  keepsLine: (line) => !line.split(",", 3).some((node) => FAILED_NODES.includes(node)),
};

/** The protocols of the paper's main table, by their keys in the scenarios. */
export const COLUMNS = ["mqtt", "mqtt-sn", "unlocked-flood", "flood", "full-stack"] as const;

/** The scenario with a site's chosen settings, which later studies run. */
export const tunedFile = (site: string): string => `src/tools/findings/scenarios/${site}-tuned.yaml`;

const shipped = (site: string, ...set: readonly string[]) => ({
  file: `scenarios/findings/map/${site}.yaml`,
  set,
  measure: summariseTunedStudy,
});

// These overrides keep all studies within a few hours.
const [HALF_EFFORT, THIRD_EFFORT, PROJECTED] = ["tune.seeds=12", "tune.seeds=8", "lifetime=projected"];

export const SITE_STUDIES = {
  near: { ...shipped("near", HALF_EFFORT, PROJECTED), tunedFile: tunedFile("near") },
  deep: shipped("deep", HALF_EFFORT, PROJECTED),
  moving: { ...shipped("moving", THIRD_EFFORT, PROJECTED), only: COLUMNS, tunedFile: tunedFile("moving") },
  neighbours: { ...shipped("neighbours", HALF_EFFORT), tunedFile: tunedFile("neighbours") },
  machines: shipped("machines", HALF_EFFORT),
  campus: { file: "scenarios/studies/campus.yaml", tunedFile: tunedFile("campus"), measure: summariseTunedStudy },
  "moving-near": {
    ...shipped("moving", THIRD_EFFORT, PROJECTED, "nodes.placement.width=150 m", "nodes.placement.height=150 m"),
    only: COLUMNS,
  },
  "two-brokers": {
    ...shipped("neighbours", HALF_EFFORT, "nodes.gateways=2", "nodes.placement.gateway=null"),
    only: ["mqtt-sn", "flood"],
  },
  "near-listening": {
    ...shipped("near", HALF_EFFORT, PROJECTED, "protocols.mqtt-sn.radio.leaves=lpl"),
    only: ["mqtt-sn", "flood"],
  },
  subscribers: shipped("subscribers", THIRD_EFFORT, PROJECTED),
  grenoble: {
    file: "src/tools/findings/scenarios/grenoble.yaml",
    recording: GRENOBLE_TRACE,
    measure: summariseTunedStudy,
  },
  corruption: { file: "src/tools/findings/scenarios/corruption.yaml", measure: summariseTunedStudy },
} satisfies Studies;

export type SiteName = keyof typeof SITE_STUDIES;

export const SITE_LABELS: { readonly [site in SiteName]: string } = {
  near: "Near a gateway",
  deep: "Along a tunnel",
  moving: "Moving",
  neighbours: "Neighbours share readings",
  machines: "Machines share their state",
  campus: "A campus of 2,000 nodes",
  "moving-near": "Moving within the gateway's range",
  "two-brokers": "Neighbours with two brokers",
  "near-listening": "Near a gateway, with leaves that listen",
  subscribers: "Every node subscribes",
  grenoble: "Grenoble's measured links",
  corruption: "Undetected corruption",
};

/** The sites of the paper's main table. The data page has all. */
export const ROWS = ["near", "deep", "moving", "neighbours", "machines", "campus"] as const;
