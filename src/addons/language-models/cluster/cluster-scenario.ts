/** Generates the editable scenario file that `resonance cluster` simulates. */
import { stringify } from "yaml";
import { sumBy } from "../../../../models/base/sums.ts";
import { US_PER_S } from "../../../../models/base/units.ts";
import type { ResolvedModel } from "./model-option.ts";
import type { ClusterNetwork } from "./network-option.ts";
import { type ClusterQuestion, expectedSpeed, type Machine, type Strategy, type StrategyPart } from "./strategies.ts";

const HEADER_COMMENT =
  'Written by "resonance cluster". Adjust the values to your machines, then: npx resonance run FILE, or npx resonance sweep FILE';
/** Tokens for the slowest strategy to generate, so that varying delays average out. Our choice. */
const TARGET_TOKENS = 30;
const MIN_TOKENS = 4;
/** Messages per run: about a second of computing. Our choice. */
const MESSAGE_BUDGET = 150_000;
/** Replications when delays are random; enough for two digits. Our choice. */
const CLUSTER_SEEDS = 4;

/** Simulated time: until every strategy has generated some tokens, within the message budget if possible. */
function durationS(strategies: readonly Strategy[]): number {
  const affordableS = Math.min(timeForTokensS(strategies, TARGET_TOKENS), MESSAGE_BUDGET / messagesPerS(strategies));
  return Math.ceil(Math.max(1, timeForTokensS(strategies, MIN_TOKENS), affordableS));
}

/** Time until every strategy has generated `tokens` tokens for each user. */
function timeForTokensS(strategies: readonly Strategy[], tokens: number): number {
  const timeS = ({ expected, split }: StrategyPart) =>
    (1.5 * expected.firstUs) / US_PER_S + (tokens * split.users) / expected.tokensPerS;
  return Math.max(...strategies.flatMap(({ parts }) => parts.map(timeS)));
}

function messagesPerS(strategies: readonly Strategy[]): number {
  const parts = strategies.flatMap(({ parts }) => parts);
  return sumBy(parts, ({ expected, split }) => (expected.messages * expected.tokensPerS) / split.batch);
}

/**
 * Groups strategies into simulations, fastest first. There is one group unless tensor parallelism would exceed the message budget while a
 * slow strategy processes its prompt.
 */
export function groupIntoRounds(strategies: readonly Strategy[]): readonly (readonly Strategy[])[] {
  if (timeForTokensS(strategies, MIN_TOKENS) * messagesPerS(strategies) <= MESSAGE_BUDGET) return [strategies];
  const speed = (group: readonly Strategy[]) => Math.max(...group.map(expectedSpeed));
  return [strategies.filter(({ kind }) => kind === "tensor"), strategies.filter(({ kind }) => kind !== "tensor")]
    .filter((group) => group.length > 0)
    .toSorted((group, other) => speed(other) - speed(group));
}

/** Returns the scenario as YAML. */
export function buildClusterScenario(
  title: string,
  question: ClusterQuestion,
  resolvedModel: ResolvedModel,
  strategies: readonly Strategy[],
): string {
  const { network } = question;
  const parts = strategies.flatMap((strategy) => strategy.parts);
  const participants = new Set(parts.flatMap((part) => part.machines));
  const machines = question.machines.filter((machine) => participants.has(machine));
  const names = new Map(machines.map((machine, index) => [machine, `machine-${index + 1}`]));
  const { board } = machines[0].kind;
  // The first kind's board is the default, so it needs a group only for its overrides.
  const groups = [...Map.groupBy(machines, ({ kind }) => kind)]
    .filter(([kind], index) => index > 0 || kind.written !== undefined)
    .map(([kind, members]) => ({
      who: members.map((machine) => names.get(machine)),
      board: kind.board,
      ...(kind.written !== undefined && { machine: kind.written }),
    }));
  const settings = {
    title,
    seed: "cluster",
    duration: `${durationS(strategies)} s`,
    nodes: {
      ...{ count: machines.length, gateways: 0, prefix: "machine" },
      mains: [...names.values()],
      board,
      ...(groups.length > 0 && { groups }),
      bootSpread: "0 s",
    },
    topology: { kind: "complete", link: { kind: "switched", ...network.link } },
    audience: "all",
    protocols: Object.fromEntries(
      parts.map((part) => [part.protocol, protocolSettings(part, question, resolvedModel, names)]),
    ),
    ...(needsReplications(network, machines) && { repeat: { seeds: CLUSTER_SEEDS } }),
  };
  return `# ${HEADER_COMMENT}\n${stringify(settings, { lineWidth: 120, flowCollectionPadding: true })}`;
}

/** Whether results vary with the seed. */
export function needsReplications({ isSteady }: ClusterNetwork, machines: readonly Machine[]): boolean {
  return !isSteady && machines.length > 1;
}

/** @param names the machines' names in the scenario */
function protocolSettings(
  { split, machines }: StrategyPart,
  { tokenCounts }: ClusterQuestion,
  { setting }: ResolvedModel,
  names: ReadonlyMap<Machine, string>,
) {
  const { kind, shares, users, batch, format, states } = split;
  return {
    kind: "inference",
    ...{ model: setting, split: kind, machines: machines.map((machine) => names.get(machine)) },
    ...(kind === "pipeline" && { layers: shares.map(({ layers }) => layers) }),
    ...(format !== undefined && { format }),
    ...(states !== undefined && { states }),
    ...(users > 1 && { users, batch }),
    ...tokenCounts,
  };
}
