/** The map of winners: a tuned scenario for each row, its outage scenario, and the attempts to overturn each of the two. */
import { basename } from "node:path";
import type { Variation } from "../../../features/variations/index.ts";
import { cellOverrides } from "../../../scenario/sweep/cells.ts";
import type { Study } from "../../../study/study.ts";
import { type ConclusionSummary, listEligible, summariseConclusion } from "../conclusion-summary.ts";
import type { Recording, StudyDefinition } from "../definition.ts";
import { OUTAGE, writeOutageScenario } from "../outage-scenario.ts";
import { formatOverride } from "../study-command.ts";
import { summariseTunedStudy } from "../tuned-summary.ts";

/** The conditions that the cells did not use. Each runs at a cell's chosen settings. */
const CONDITIONS = {
  relay: {
    name: "a failed relay",
    // The repair lies in the warm-up, or its cost would be projected as if it recurred.
    faults: [{ who: "main-relay", at: "2 h" }],
    // Every protocol misses the relay's own alarms, which are 4 % of those of 24 nodes.
    changes: { "verdict.require[2]": "missedAlarms <= 9 %" },
  },
  loss: { name: "bursty loss", changes: { "channel.loss": "{ kind: gilbert-elliott, rate: 10 %, burst: 200 ms }" } },
  alarms: { name: "frequent alarms", changes: { "sensor.episode.every": "30 min" } },
  crowd: { name: "twice as many nodes", changes: { "nodes.count": 48, "nodes.placement.spacing": "15 m" } },
  fast: { name: "a speed of 5 m/s", changes: { "nodes.mobility.speed": "5 m/s" } },
  channel: { name: "channel 26", changes: { "radio.channel": 26 } },
} as const satisfies { readonly [name: string]: Variation };

/** The receivers of these two nodes fail during the trace, which the importer would average into poor links. */
const FAILED_NODES = ["7", "35"];
const GRENOBLE_TRACE: Recording = {
  variable: "RESONANCE_DEPLOYMENTS",
  file: "iotlab-k7/first-day.k7.gz",
  setting: "topology.path",
  keepsLine: (line) => !line.split(",", 3).some((node) => FAILED_NODES.includes(node)),
};

interface Row {
  readonly label: string;
  /** Of its two scenarios. */
  readonly folder: string;
  readonly recording?: Recording;
  readonly conditions: readonly (keyof typeof CONDITIONS)[];
  /** The protocols that run under those conditions. They include the leaders of both cells, and their nearest rival. */
  readonly contenders: readonly string[];
  readonly seeds: { readonly outage: number; readonly variation: number };
}

/** Networks of several hops take far longer to simulate. */
const [SEEDS, FEWER_SEEDS] = [
  { outage: 8, variation: 6 },
  { outage: 5, variation: 4 },
];
const SHIPPED = { folder: "scenarios/findings/map", conditions: ["relay", "loss", "alarms"], seeds: SEEDS } as const;

export const ROWS = {
  near: { ...SHIPPED, label: "Report to a gateway nearby", contenders: ["mqtt", "mqtt-sn", "tree", "full-stack"] },
  deep: { ...SHIPPED, label: "Report along a tunnel", contenders: ["mqtt-sn", "tree", "flood"], seeds: FEWER_SEEDS },
  subscribers: {
    ...SHIPPED,
    label: "Every node subscribes",
    conditions: ["crowd", "loss", "alarms"],
    contenders: ["mqtt", "mqtt-sn", "flood"],
  },
  moving: {
    ...SHIPPED,
    label: "Report while moving",
    contenders: ["full-stack", "flood"],
    seeds: FEWER_SEEDS,
    conditions: ["fast", "loss", "alarms"],
  },
  grenoble: {
    label: "Report over Grenoble's measured links",
    contenders: ["mqtt-sn", "mqtt-sn-tsch", "flood"],
    folder: "src/tools/findings/scenarios",
    recording: GRENOBLE_TRACE,
    seeds: { ...FEWER_SEEDS, outage: SEEDS.outage },
    conditions: ["relay", "channel", "alarms"],
  },
} as const satisfies { readonly [name: string]: Row };

export type RowName = keyof typeof ROWS;
export type CellName = RowName | `${RowName}-outage`;
export type VariationName = `${CellName}-${keyof typeof CONDITIONS}`;
export const ROW_NAMES = Object.keys(ROWS) as readonly RowName[];

/** A row's cell with a reliable gateway, and that with outages. */
export const cellsOf = (row: RowName) => [row, `${row}-outage`] as const;

/** The studies that try to overturn a cell. */
export function variationsOf(row: RowName, cell: CellName) {
  return ROWS[row].conditions.map((key) => {
    const { name: label, changes, faults = [] }: Variation = CONDITIONS[key];
    return { name: `${cell}-${key}` as const, label, set: cellOverrides(changes), faults };
  });
}

/** A row's studies, in their order. */
export const studiesOfRow = (row: RowName): readonly string[] => Object.keys(defineRow(row));

const outageFile = (row: RowName): string => `${ROWS[row].folder}/${row}-outage.yaml`;

/**
 * A sweep of a cell's chosen settings on seeds that the cell did not use, with projected lifetimes.
 * @param faults in addition to the cell's
 */
export function atSettingsOf(
  row: RowName,
  cell: CellName,
  { set = [], faults = [] }: Pick<StudyDefinition, "set"> & Pick<Variation, "faults"> = {},
) {
  const { recording }: Row = ROWS[row];
  // The stored summaries hash these overrides as text, which `overridesOf` would spell differently.
  const all = cell === row ? faults : [OUTAGE, ...faults];
  // Without an outage, one interval of the slowest Trickle timer is long enough.
  const length = cell === row ? ["duration=36 h"] : [];
  return {
    file: outageFile(row),
    recording,
    set: [`seed=${row}-varied`, "sweep=null", formatOverride("faults", all), ...length, ...set],
    ...(cell !== row && { settingsOf: cell }),
  };
}

function defineRow(row: RowName) {
  const { folder, recording, contenders, seeds }: Row = ROWS[row];
  const changes = recording ? { [recording.setting]: basename(recording.file) } : {};
  const write = (tuned: string, study: Study): string => {
    const eligible = listEligible(summariseConclusion(study).groups[0]);
    return writeOutageScenario(tuned, { row, seeds: seeds.outage, eligible, changes });
  };
  const variations = cellsOf(row).flatMap((cell) =>
    variationsOf(row, cell).map(({ name, ...condition }): [string, StudyDefinition] => [
      name,
      {
        ...atSettingsOf(row, cell, condition),
        only: contenders,
        seeds: seeds.variation,
        measure: (one) => summariseConclusion(one),
      },
    ]),
  );
  return {
    [row]: {
      file: `${folder}/${row}.yaml`,
      recording,
      measure: summariseTunedStudy,
      derived: { file: outageFile(row), write },
    },
    [`${row}-outage`]: { file: outageFile(row), recording, measure: (study) => summariseConclusion(study) },
    ...Object.fromEntries(variations),
  } satisfies { readonly [name: string]: StudyDefinition };
}

type Measuring<Measure> = Omit<StudyDefinition, "measure"> & { readonly measure: Measure };

export const MAP_STUDIES = Object.assign({}, ...ROW_NAMES.map(defineRow)) as {
  readonly [name in RowName]: Measuring<typeof summariseTunedStudy>;
} & {
  readonly [name in `${RowName}-outage` | VariationName]: Measuring<(study: Study) => ConclusionSummary>;
};
