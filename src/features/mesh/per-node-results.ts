/** Per-node results of a mesh: battery lifetime without solar power, and PDR. */

import { loadScenario } from "../../platform/node/load-scenario.ts";
import { formatCountOf, formatNameList } from "../../run/text/text-format.ts";
import type { Study } from "../../study/study.ts";
import { run } from "../run/run.ts";
import { PERIODIC_ARM } from "./mesh-scenario.ts";
import { formatSharePercent } from "./paired-comparison.ts";
import { choosePreset } from "./preset-choice.ts";
import type { MeshAnswer } from "./topology-answers.ts";

export interface PerNodeResults {
  /** Lifetime in days by node name, for battery-powered nodes. */
  readonly lives: ReadonlyMap<string, number>;
  /** PDR by node name. */
  readonly arriving: ReadonlyMap<string, number>;
}

/** Runs the drafted scenario `file` once, with a reading every 15 min and the preset that the study chose. */
export function simulatePerNode(file: string, study: Study): PerNodeResults {
  const preset = choosePreset(study)?.name;
  const loaded = loadScenario(file, { set: preset === undefined ? [] : [`radio.preset=${preset}`] });
  const { settings } = loaded.scenario;
  const protocols = { [PERIODIC_ARM]: settings.protocols[PERIODIC_ARM]! };
  const { tables } = run({ ...loaded, scenario: { ...loaded.scenario, settings: { ...settings, protocols } } });
  const { node, lifeDays, deliveries, expectedDeliveries } = tables.nodes;
  const byNode = (of: (row: number) => number) =>
    new Map(node.flatMap((name, row) => (Number.isNaN(of(row)) ? [] : [[name, of(row)] as const])));
  return {
    lives: byNode((row) => lifeDays[row]!),
    // 0/0 is NaN, which omits the node.
    arriving: byNode((row) => deliveries[row]! / expectedDeliveries[row]!),
  };
}

const DEFAULT_MAX_NAMES = 6;
/** Below this PDR, most one-hour alarms are missed at a reading every 15 min. Our choice. */
const LOW_PDR = 0.7;

/**
 * Lists the nodes with a low PDR, if any.
 * @param arriving PDR by node name
 * @param most maximum number of names listed
 */
export function lowPdrAnswers(arriving: ReadonlyMap<string, number>, most = DEFAULT_MAX_NAMES): readonly MeshAnswer[] {
  const weak = findLowPdrNodes(arriving).toSorted(([, one], [, other]) => one - other);
  if (weak.length === 0) return [];
  const entries = weak.map(([name, share]) => `${name} ${formatSharePercent(share)}`);
  return [
    {
      question: "Whose readings get lost?",
      answer: `Those of ${formatCountOf(weak.length, "node")}, of which fewer than ${formatSharePercent(LOW_PDR)} arrive in the run that was examined: ${formatNameList(entries, most)}.`,
    },
  ];
}

/** Formats the number of low-PDR nodes as a trailing clause; "" if there are none. */
export function formatLowPdrClause(arriving: ReadonlyMap<string, number>): string {
  const weak = findLowPdrNodes(arriving).length;
  return weak === 0 ? "" : `, but fewer than ${formatSharePercent(LOW_PDR)} of those of ${formatCountOf(weak, "node")}`;
}

function findLowPdrNodes(arriving: ReadonlyMap<string, number>): readonly (readonly [string, number])[] {
  return [...arriving].filter(([, share]) => share < LOW_PDR);
}
