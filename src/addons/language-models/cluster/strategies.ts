/** Candidate strategies for running a language model on a cluster: one machine, copies, pipeline or tensor parallelism. */

import { sumBy } from "../../../../models/base/sums.ts";
import type { MachineSpeed } from "../../../../sim/protocol/framework/machine.ts";
import type { LanguageModel } from "../protocol/inference/language-model.ts";
import { layerCapacity, layerTimeUs, partitionLayers } from "../protocol/inference/pipeline-partition.ts";
import { shareBytes } from "../protocol/inference/step-work.ts";
import { estimate, maxBy, type SpeedEstimate, type Split, type TokenCounts } from "./estimate.ts";
import type { MachineKind } from "./machines.ts";
import type { ClusterNetwork } from "./network-option.ts";

export interface Machine extends MachineSpeed {
  /** Name in the scenario. */
  readonly name: string;
  readonly kind: MachineKind;
}

export interface ClusterQuestion {
  readonly model: LanguageModel;
  readonly machines: readonly Machine[];
  readonly network: ClusterNetwork;
  readonly users: number;
  readonly tokenCounts: TokenCounts;
}

/** A part of a strategy that is simulated separately; copies of a model are independent. */
export interface StrategyPart {
  /** The protocol's name in the scenario. */
  readonly protocol: string;
  readonly split: Omit<Split, "machines"> & Pick<StrategyPart, "machines">;
  readonly machines: readonly Machine[];
  readonly expected: SpeedEstimate;
  /** Number of identical machines or groups that this part represents. */
  readonly times: number;
}

export type StrategyKind = "alone" | "copies" | "pipeline" | "tensor" | "json" | "8-bit";

export interface Strategy {
  readonly kind: StrategyKind;
  readonly parts: readonly StrategyPart[];
}

/** A variant is simulated only if its speed or time to first token differs by more than this. Our choice. */
const MIN_RELATIVE_DIFFERENCE = 0.03;

/** Expands machine kinds into individually named machines. */
export function expandMachineKinds(kinds: readonly MachineKind[]): readonly Machine[] {
  return kinds
    .flatMap((kind) => Array.from({ length: kind.count }, () => kind))
    .map((kind, index) => ({ ...kind.speed, name: `machine-${index + 1}`, kind }));
}

/** Memory needed on a single machine: the weights plus the context of all users. */
export function neededBytes({ model, users, tokenCounts }: ClusterQuestion): number {
  const tokens = users * (tokenCounts.prompt + tokenCounts.answer);
  return shareBytes(model, { layers: model.layers, part: 1, output: 1 }, tokens);
}

/** Lists the strategies worth simulating; none if the model does not fit in all machines together. */
export function listStrategies(question: ClusterQuestion): readonly Strategy[] {
  const { machines, users } = question;
  const kinds = [...new Map(machines.map((machine) => [machine.kind, machine])).values()];
  const alone = kinds.flatMap((machine) => singleMachinePart(question, machine, users) ?? []);
  const distributed = [pipelineStrategies(question), tensorStrategies(question)].flat();
  const strategies = alone.map((part): Strategy => ({ kind: "alone", parts: [part] }));
  return [...strategies, ...copyStrategies(question), ...distributed];
}

function singleMachinePart(question: ClusterQuestion, machine: Machine, users: number): StrategyPart | undefined {
  const { model } = question;
  if (users === 0 || neededBytes({ ...question, users }) > machine.memoryBytes) return undefined;
  const shares = [{ layers: model.layers, part: 1, output: 1 }];
  const split = { kind: "one-machine", machines: [machine], users, batch: users, shares } as const;
  return createPart(question, `${machineSlug(question, machine)}-alone`, split);
}

/** "mac-mini-m4"; or "machine-1" if that is not unique, or cannot begin a protocol's name. */
function machineSlug({ machines }: ClusterQuestion, { kind, name }: Machine): string {
  const slugOf = (kind: MachineKind) => kind.name.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, "-");
  const slug = slugOf(kind);
  const isUnique = machines.every((other) => other.kind === kind || slugOf(other.kind) !== slug);
  return isUnique && /^(?!machine-\d+$)[a-z][a-z0-9-]{0,45}$/.test(slug) ? slug : name;
}

function createPart(question: ClusterQuestion, protocol: string, split: StrategyPart["split"]): StrategyPart {
  const { model, network, tokenCounts } = question;
  const expected = estimate(model, split, network, tokenCounts);
  return { protocol, split, machines: split.machines, times: 1, expected };
}

/** A copy on each machine that can hold the model. Users are assigned greedily, by gain in tokens/s. */
function copyStrategies(question: ClusterQuestion): readonly Strategy[] {
  const served = question.machines.map((machine) => ({ machine, users: 0 }));
  const cache = new Map<string, StrategyPart | undefined>();
  const partFor = (machine: Machine, users: number) => {
    const key = `${machine.kind.name} ${users}`;
    if (!cache.has(key)) cache.set(key, singleMachinePart(question, machine, users));
    return cache.get(key);
  };
  const speed = (machine: Machine, users: number) => partFor(machine, users)?.expected.tokensPerS;
  for (let user = 0; user < question.users; user++) {
    const gains = served.map(({ machine, users }) => {
      const next = speed(machine, users + 1);
      return next === undefined ? Number.NEGATIVE_INFINITY : next - (speed(machine, users) ?? 0);
    });
    const best = gains.indexOf(Math.max(...gains));
    if (gains[best] === Number.NEGATIVE_INFINITY) return [];
    served[best].users++;
  }
  const busy = served.filter(({ users }) => users > 0);
  if (busy.length < 2) return [];
  const groups = Map.groupBy(busy, ({ machine, users }) => `${machine.kind.name} ${users}`);
  const parts = [...groups.values()].map((same) => {
    const { machine, users } = same[0];
    const protocol = `${machineSlug(question, machine)}-for-${users}-of-${question.users}`;
    return { ...singleMachinePart(question, machine, users)!, protocol, times: same.length };
  });
  return [{ kind: "copies", parts }];
}

/** Pipelines over all machines and over the best subset, plus other state encodings for the better one. */
function pipelineStrategies(question: ClusterQuestion): readonly Strategy[] {
  const { model, machines } = question;
  const timeUs = (machine: Machine) => layerTimeUs(model, machine);
  // The fastest machine goes last, as it also computes the output.
  const slowestFirst = machines.toSorted((machine, other) => timeUs(other) - timeUs(machine));
  const candidates = machines.flatMap((_, dropped) => {
    const participants = slowestFirst.slice(dropped);
    return participants.length < 2 ? [] : (pipelinePart(question, participants) ?? []);
  });
  if (candidates.length === 0) return [];
  const best = maxBy(candidates, ({ expected }) => expected.tokensPerS);
  const all = candidates[0].machines.length === machines.length ? candidates[0] : best;
  const strategies: Strategy[] = [...new Set([all, best])].map((part) => ({ kind: "pipeline", parts: [part] }));
  const forms = [
    { kind: "json", form: { format: "json" } },
    { kind: "8-bit", form: { states: "i8" } },
  ] as const;
  const variants = forms.flatMap(({ kind, form }): Strategy[] => {
    const part = createPart(question, `${best.protocol}-${kind}`, { ...best.split, ...form });
    const differs = (metric: (expected: SpeedEstimate) => number) =>
      Math.abs(metric(part.expected) / metric(best.expected) - 1) > MIN_RELATIVE_DIFFERENCE;
    const isDistinct = differs(({ tokensPerS }) => tokensPerS) || differs(({ firstUs }) => firstUs);
    return isDistinct ? [{ kind, parts: [part] }] : [];
  });
  return [...strategies, ...variants];
}

function pipelinePart(question: ClusterQuestion, machines: readonly Machine[]): StrategyPart | undefined {
  const { model, users, tokenCounts } = question;
  const tokens = users * (tokenCounts.prompt + tokenCounts.answer);
  const conversations = { users, tokens };
  const holdsNoLayer = (machine: Machine, index: number) =>
    layerCapacity(model, machine, conversations, index === machines.length - 1) < 1;
  if (machines.length > model.layers || machines.some(holdsNoLayer)) return undefined;
  const groups = Math.min(users, machines.length);
  const partition = partitionLayers(model, machines, conversations);
  const shares = partition.map((layers, i) => ({ layers, part: 1, output: i === partition.length - 1 ? 1 : 0 }));
  const fits = shares.every((share, index) => shareBytes(model, share, tokens) <= machines[index].memoryBytes);
  if (!fits) return undefined;
  const split = { kind: "pipeline", machines, shares, users, batch: Math.ceil(users / groups) } as const;
  return createPart(question, `pipeline-of-${machines.length}`, split);
}

/** Tensor parallelism over the best number of identical machines. */
function tensorStrategies(question: ClusterQuestion): readonly Strategy[] {
  const { model, machines, users, tokenCounts } = question;
  const tokens = users * (tokenCounts.prompt + tokenCounts.answer);
  const parts = [...Map.groupBy(machines, ({ kind }) => kind).values()].flatMap((equal) =>
    equal.flatMap((_, index): readonly StrategyPart[] => {
      const participants = equal.slice(0, index + 1);
      const share = { layers: model.layers, part: 1 / participants.length, output: 1 / participants.length };
      const fits = shareBytes(model, share, tokens) <= participants[0].memoryBytes;
      if (participants.length < 2 || model.keyHeads % participants.length !== 0 || !fits) return [];
      const shares = participants.map(() => share);
      const split = { kind: "tensor", machines: participants, users, batch: users, shares } as const;
      return [createPart(question, `tensor-of-${participants.length}`, split)];
    }),
  );
  return parts.length === 0 ? [] : [{ kind: "tensor", parts: [maxBy(parts, ({ expected }) => expected.tokensPerS)] }];
}

/** Analytical estimate of tokens/s, summed over all parts. */
export function expectedSpeed({ parts }: Strategy): number {
  return sumBy(parts, ({ expected, times }) => times * expected.tokensPerS);
}
