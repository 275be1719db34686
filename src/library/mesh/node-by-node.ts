/** Per-node results of a mesh: battery lifetime without solar power, and PDR. */
import { counted, listed } from "../../experiment/explain/words.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { loadScenario } from "../load-scenario.ts";
import { run } from "../run.ts";
import { shareWords } from "./compared.ts";
import { CLOCK } from "./draft-mesh.ts";
import type { MeshAnswer } from "./mesh-answers.ts";
import { presetChoice } from "./preset-choice.ts";

export interface NodeByNode {
  /** Lifetime in days by node name, for battery-powered nodes. */
  readonly lives: ReadonlyMap<string, number>;
  /** PDR by node name. */
  readonly arriving: ReadonlyMap<string, number>;
}

/** Runs the drafted scenario `file` once, with a reading every 15 min and the preset that the study chose. */
export function nodeByNode(file: string, study: Study): NodeByNode {
  const preset = presetChoice(study)?.name;
  const loaded = loadScenario(file, { set: preset === undefined ? [] : [`radio.preset=${preset}`] });
  const { settings } = loaded.scenario;
  const protocols = { [CLOCK]: settings.protocols[CLOCK]! };
  const { tables } = run({ ...loaded, scenario: { ...loaded.scenario, settings: { ...settings, protocols } } });
  const { node, lifeDays, deliveries, expectedDeliveries } = tables.nodes;
  const known = (of: (row: number) => number) =>
    new Map(node.flatMap((name, row) => (Number.isNaN(of(row)) ? [] : [[name, of(row)] as const])));
  return {
    lives: known((row) => lifeDays[row]!),
    // 0/0 is NaN, which omits the node.
    arriving: known((row) => deliveries[row]! / expectedDeliveries[row]!),
  };
}

const NAMED = 6;
/** Below this PDR, most one-hour alarms are missed at a reading every 15 min. Our choice. */
const WEAK = 0.7;

/**
 * Lists the nodes with a low PDR, if any.
 * @param arriving PDR by node name
 * @param most maximum number of names listed
 */
export function weakAnswers(arriving: ReadonlyMap<string, number>, most = NAMED): readonly MeshAnswer[] {
  const weak = weakIn(arriving).toSorted(([, one], [, other]) => one - other);
  if (weak.length === 0) return [];
  const told = weak.map(([name, share]) => `${name} ${shareWords(share)}`);
  return [
    {
      question: "Whose readings get lost?",
      answer: `Those of ${counted(weak.length, "node")}, of which fewer than ${shareWords(WEAK)} arrive in the run that was examined: ${listed(told, most)}.`,
    },
  ];
}

/** Formats the number of low-PDR nodes as a trailing clause; "" if there are none. */
export function weakWords(arriving: ReadonlyMap<string, number>): string {
  const weak = weakIn(arriving).length;
  return weak === 0 ? "" : `, but fewer than ${shareWords(WEAK)} of those of ${counted(weak, "node")}`;
}

function weakIn(arriving: ReadonlyMap<string, number>): readonly (readonly [string, number])[] {
  return [...arriving].filter(([, share]) => share < WEAK);
}
