/** The scenario that answers a question about a cluster, as a file that people can run and change. */
import { stringify } from "yaml";
import { US_PER_S } from "../../../sim/base/units.ts";
import type { AskedModel } from "./model.ts";
import type { Network } from "./network.ts";
import { expectedSpeed, type Machine, type Part, type Question, type Way } from "./ways.ts";

const COMMENT =
  'Written by "resonance cluster". Adjust the values to your machines, then: npx resonance run FILE, or npx resonance sweep FILE';
/** Tokens that the slowest way writes, at least: own choice, so that delays that vary even out. */
const TOKENS = 30;
const TOKENS_FEWEST = 4;
/** Messages of one world: some second of work. Own choice. */
const MESSAGES = 150_000;
/** Worlds, where delays vary from one to the next; more are not needed for two digits. Own choice. */
export const WORLDS = 4;

/** For how long ways are simulated, s: until each has written some tokens, unless others would have to send too much meanwhile. */
function durationS(ways: readonly Way[]): number {
  return Math.ceil(
    Math.max(1, untilS(ways, TOKENS_FEWEST), Math.min(untilS(ways, TOKENS), MESSAGES / messagesPerS(ways))),
  );
}

/** Until each way has written so many tokens to each user. */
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
 * Ways that are simulated together, those with the fastest one first: all, unless those that send much would have to go on for long
 * until a slow one has read its question.
 */
export function roundsOf(ways: readonly Way[]): readonly (readonly Way[])[] {
  if (untilS(ways, TOKENS_FEWEST) * messagesPerS(ways) <= MESSAGES) return [ways];
  const speed = (some: readonly Way[]) => Math.max(...some.map(expectedSpeed));
  return [ways.filter(({ kind }) => kind === "tensor"), ways.filter(({ kind }) => kind !== "tensor")]
    .filter((some) => some.length > 0)
    .toSorted((one, other) => speed(other) - speed(one));
}

/** Its text. */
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

/** Whether the next world can be another one. */
export function needsWorlds({ isSteady }: Network, machines: readonly Machine[]): boolean {
  return !isSteady && machines.length > 1;
}

/** @param names of the machines in the scenario */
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
