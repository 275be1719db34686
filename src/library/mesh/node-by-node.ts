/** A mesh node by node: how long batteries last without the sun, and how many readings arrive. */
import { counted, listed } from "../../experiment/explain/words.ts";
import type { Study } from "../../experiment/sweep/study.ts";
import { loadScenario } from "../load-scenario.ts";
import { run } from "../run.ts";
import { shareWords } from "./compared.ts";
import { CLOCK } from "./draft-mesh.ts";
import type { MeshAnswer } from "./mesh-answers.ts";
import { presetChoice } from "./preset-choice.ts";

export interface NodeByNode {
  /** Days by name, of nodes on batteries. */
  readonly lives: ReadonlyMap<string, number>;
  /** The share of its readings that arrive, by name. */
  readonly arriving: ReadonlyMap<string, number>;
}

/**
 * Runs the drafted scenario once, with readings every 15 min and the preset that its study chose.
 * @param file the scenario
 */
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
    // 0 of 0 is not a number.
    arriving: known((row) => deliveries[row]! / expectedDeliveries[row]!),
  };
}

/** So many names are told in a terminal. Own choice. */
const NAMED = 6;
/** Of a node with fewer, most alarms of an hour are missed at a reading every 15 min. Own choice. */
const WEAK = 0.7;

/**
 * None where all do well.
 * @param arriving the share of its readings that arrive, by name
 * @param most so many names are told; left out: some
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

/** How many nodes that are, as the rest of a sentence; "" where all do well. */
export function weakWords(arriving: ReadonlyMap<string, number>): string {
  const weak = weakIn(arriving).length;
  return weak === 0 ? "" : `, but fewer than ${shareWords(WEAK)} of those of ${counted(weak, "node")}`;
}

function weakIn(arriving: ReadonlyMap<string, number>): readonly (readonly [string, number])[] {
  return [...arriving].filter(([, share]) => share < WEAK);
}
