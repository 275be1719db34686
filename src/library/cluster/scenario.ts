/** Generates the editable scenario file that `resonance cluster` simulates. */
import { stringify } from "yaml";
import { US_PER_S } from "../../../sim/base/units.ts";
import type { AskedModel } from "./model.ts";
import type { Network } from "./network.ts";
import { expectedSpeed, type Machine, type Part, type Question, type Way } from "./ways.ts";

const COMMENT =
  'Written by "resonance cluster". Adjust the values to your machines, then: npx resonance run FILE, or npx resonance sweep FILE';
/** Tokens for the slowest strategy to generate, so that varying delays average out. Our choice. */
const TOKENS = 30;
const TOKENS_FEWEST = 4;
/** Messages per run: about a second of computing. Our choice. */
const MESSAGES = 150_000;
/** Replications when delays are random; enough for two digits. Our choice. */
export const WORLDS = 4;

/** Simulated time: until every strategy has generated some tokens, within the message budget if possible. */
function durationS(ways: readonly Way[]): number {
  return Math.ceil(
    Math.max(1, untilS(ways, TOKENS_FEWEST), Math.min(untilS(ways, TOKENS), MESSAGES / messagesPerS(ways))),
  );
}

/** Time until every strategy has generated `tokens` tokens for each user. */
function untilS(ways: readonly Way[], tokens: number): number {
  const times = ways
    .flatMap(({ parts }) => parts)
    .map(({ expected, split }) => (1.5 * expected.firstUs) / US_PER_S + (tokens * split.users) / expected.tokensPerS);
  return Math.max(...times);
}

function messagesPerS(ways: readonly Way[]): number {
  return ways
    .flatMap(({ parts }) => parts)
    .reduce((sum, { expected, split }) => sum + (expected.messages * expected.tokensPerS) / split.batch, 0);
}

/**
 * Groups strategies into simulations, fastest first. There is one group unless tensor parallelism would exceed the message budget while a
 * slow strategy processes its prompt.
 */
export function roundsOf(ways: readonly Way[]): readonly (readonly Way[])[] {
  if (untilS(ways, TOKENS_FEWEST) * messagesPerS(ways) <= MESSAGES) return [ways];
  const speed = (some: readonly Way[]) => Math.max(...some.map(expectedSpeed));
  return [ways.filter(({ kind }) => kind === "tensor"), ways.filter(({ kind }) => kind !== "tensor")]
    .filter((some) => some.length > 0)
    .toSorted((one, other) => speed(other) - speed(one));
}

/** Returns the scenario as YAML. */
export function scenarioOf(title: string, question: Question, asked: AskedModel, ways: readonly Way[]): string {
  const { network } = question;
  const parts = ways.flatMap((way) => way.parts);
  const taking = new Set(parts.flatMap((part) => part.machines));
  const machines = question.machines
    .filter((machine) => taking.has(machine))
    .map((machine, place) => ({ ...machine, own: machine, name: `machine-${place + 1}` }));
  const names = new Map(machines.map(({ own, name }) => [own, name]));
  const [first, ...others] = [...Map.groupBy(machines, ({ kind }) => kind)];
  const settings = {
    title,
    seed: "cluster",
    duration: `${durationS(ways)} s`,
    nodes: {
      ...{ count: machines.length, gateways: 0, prefix: "machine" },
      mains: machines.map(({ name }) => name),
      board: first![0].board,
      ...(others.length + Number(first![0].written !== undefined) > 0 && {
        groups: [...(first![0].written === undefined ? [] : [first!]), ...others].map(([kind, same]) => ({
          who: same.map(({ name }) => name),
          board: kind.board,
          ...(kind.written !== undefined && { machine: kind.written }),
        })),
      }),
      bootSpread: "0 s",
    },
    topology: { kind: "complete", link: { kind: "switched", ...network.link } },
    audience: "all",
    protocols: Object.fromEntries(parts.map((part) => [part.protocol, protocolOf(part, question, asked, names)])),
    ...(needsWorlds(network, machines) && { repeat: { seeds: WORLDS } }),
  };
  return `# ${COMMENT}\n${stringify(settings, { lineWidth: 120, flowCollectionPadding: true })}`;
}

/** Whether results vary with the seed. */
export function needsWorlds({ isSteady }: Network, machines: readonly Machine[]): boolean {
  return !isSteady && machines.length > 1;
}

/** @param names the machines' names in the scenario */
function protocolOf(
  { split, machines }: Part,
  { talk }: Question,
  { setting }: AskedModel,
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
    ...talk,
  };
}
