/** Candidate strategies for running a language model on a cluster: one machine, copies, pipeline or tensor parallelism. */
import type { MachineSpeed } from "../../../sim/protocol/mesh/machine.ts";
import { bestCut, layersHeld, layerTimeUs } from "../../../sim/protocol/resonance/inference/cut.ts";
import type { LanguageModel } from "../../../sim/protocol/resonance/inference/language-model.ts";
import { shareBytes } from "../../../sim/protocol/resonance/inference/token-work.ts";
import { type Estimate, estimate, type Split, type Talk } from "./estimate.ts";
import type { MachineKind } from "./machines.ts";
import type { Network } from "./network.ts";

export interface Machine extends MachineSpeed {
  /** Name in the scenario. */
  readonly name: string;
  readonly kind: MachineKind;
}

export interface Question {
  readonly model: LanguageModel;
  readonly machines: readonly Machine[];
  readonly network: Network;
  readonly users: number;
  readonly talk: Talk;
}

/** A part of a strategy that is simulated separately; copies of a model are independent. */
export interface Part {
  /** The protocol's name in the scenario. */
  readonly protocol: string;
  readonly split: Split;
  readonly machines: readonly Machine[];
  readonly expected: Estimate;
  /** Number of identical machines or groups that this part represents. */
  readonly times: number;
}

export type WayKind = "alone" | "copies" | "pipeline" | "tensor" | "json" | "8-bit";

export interface Way {
  readonly kind: WayKind;
  readonly parts: readonly Part[];
}

/** A variant is simulated only if its speed or time to first token differs by more than this. Our choice. */
const MATTERS = 0.03;

/** Expands machine kinds into individually named machines. */
export function listedMachines(kinds: readonly MachineKind[]): readonly Machine[] {
  return kinds
    .flatMap((kind) => Array.from({ length: kind.count }, () => kind))
    .map((kind, place) => ({ ...kind.speed, name: `machine-${place + 1}`, kind }));
}

/** Memory needed on a single machine: the weights plus the context of all users. */
export function neededBytes({ model, users, talk }: Question): number {
  return shareBytes(model, { layers: model.layers, part: 1, output: 1 }, users * (talk.prompt + talk.answer));
}

/** Lists the strategies worth simulating; none if the model does not fit in all machines together. */
export function waysOf(question: Question): readonly Way[] {
  const { machines, users } = question;
  const kinds = [...new Map(machines.map((machine) => [machine.kind, machine])).values()];
  const alone = kinds.flatMap((machine) => oneMachine(question, machine, users) ?? []);
  const shared = [pipelineOf(question), tensorOf(question)].flat();
  const ways = alone.map((part): Way => ({ kind: "alone", parts: [part] }));
  return [...ways, ...copiesOf(question), ...shared];
}

function oneMachine(question: Question, machine: Machine, users: number): Part | undefined {
  const { model } = question;
  if (users === 0 || neededBytes({ ...question, users }) > machine.memoryBytes) return undefined;
  const split: Split = {
    ...{ kind: "one-machine", machines: [machine], users, batch: users },
    shares: [{ layers: model.layers, part: 1, output: 1 }],
  };
  return partOf(question, `${calledIn(machine)}-alone`, split, [machine]);
}

/** "mac-mini-m4". */
function calledIn({ kind }: Machine): string {
  return kind.name.toLowerCase().replaceAll(/[^\p{L}\p{N}]+/gu, "-");
}

function partOf(question: Question, protocol: string, split: Split, machines: readonly Machine[], times = 1): Part {
  const { model, network, talk } = question;
  return { protocol, split, machines, times, expected: estimate(model, split, network, talk) };
}

/** A copy on each machine that can hold the model. Users are assigned greedily, by gain in tokens/s. */
function copiesOf(question: Question): readonly Way[] {
  const served = question.machines.map((machine) => ({ machine, users: 0 }));
  const known = new Map<string, Part | undefined>();
  const partFor = ({ kind, ...machine }: Machine, users: number) => {
    const key = `${kind.name} ${users}`;
    if (!known.has(key)) known.set(key, oneMachine(question, { kind, ...machine }, users));
    return known.get(key);
  };
  const speed = (machine: Machine, users: number) => partFor(machine, users)?.expected.tokensPerS;
  for (let user = 0; user < question.users; user++) {
    const gains = served.map(({ machine, users }) => {
      const next = speed(machine, users + 1);
      return next === undefined ? Number.NEGATIVE_INFINITY : next - (speed(machine, users) ?? 0);
    });
    const best = gains.indexOf(Math.max(...gains));
    if (gains[best] === Number.NEGATIVE_INFINITY) return [];
    served[best]!.users++;
  }
  const busy = served.filter(({ users }) => users > 0);
  if (busy.length < 2) return [];
  const alike = Map.groupBy(busy, ({ machine, users }) => `${machine.kind.name} ${users}`);
  const parts = [...alike.values()].map((same) => {
    const [{ machine, users }] = same as [(typeof same)[0]];
    const part = oneMachine(question, machine, users)!;
    return {
      ...part,
      protocol: `${calledIn(machine)}-for-${users}-of-${question.users}`,
      times: same.length,
    };
  });
  return [{ kind: "copies", parts }];
}

/** Pipelines over all machines and over the best subset, plus other state encodings for the better one. */
function pipelineOf(question: Question): readonly Way[] {
  const { model, machines } = question;
  const timeUs = (machine: Machine) => layerTimeUs(model, machine);
  // The fastest machine goes last, as it also computes the output.
  const slowestFirst = machines.toSorted((one, other) => timeUs(other) - timeUs(one));
  const some = machines.flatMap((_, left) => {
    const taking = slowestFirst.slice(left);
    return taking.length < 2 ? [] : (pipeline(question, taking) ?? []);
  });
  if (some.length === 0) return [];
  const best = some.reduce((most, one) => (one.expected.tokensPerS > most.expected.tokensPerS ? one : most));
  const all = some[0]!.machines.length === machines.length ? some[0]! : best;
  const ways: Way[] = [...new Set([all, best])].map((part) => ({ kind: "pipeline", parts: [part] }));
  const forms = [
    { kind: "json", form: { format: "json" } },
    { kind: "8-bit", form: { states: "i8" } },
  ] as const;
  const rivals = forms.flatMap(({ kind, form }): Way[] => {
    const part = partOf(question, `${best.protocol}-${kind}`, { ...best.split, ...form }, best.machines);
    const differs = (of: (expected: Estimate) => number) =>
      Math.abs(of(part.expected) / of(best.expected) - 1) > MATTERS;
    const isWorth = differs(({ tokensPerS }) => tokensPerS) || differs(({ firstUs }) => firstUs);
    return isWorth ? [{ kind, parts: [part] }] : [];
  });
  return [...ways, ...rivals];
}

function pipeline(question: Question, machines: readonly Machine[]): Part | undefined {
  const { model, users, talk } = question;
  const tokens = users * (talk.prompt + talk.answer);
  const conversations = { users, tokens };
  const isHelpless = (machine: Machine, place: number) =>
    layersHeld(model, machine, conversations, place === machines.length - 1) < 1;
  if (machines.length > model.layers || machines.some(isHelpless)) return undefined;
  const groups = Math.min(users, machines.length);
  const cut = bestCut(model, machines, conversations);
  const shares = cut.map((layers, place) => ({ layers, part: 1, output: place === cut.length - 1 ? 1 : 0 }));
  const isHeld = shares.every((share, place) => shareBytes(model, share, tokens) <= machines[place]!.memoryBytes);
  if (!isHeld) return undefined;
  const split: Split = { kind: "pipeline", machines, shares, users, batch: Math.ceil(users / groups) };
  return partOf(question, `pipeline-of-${machines.length}`, split, machines);
}

/** Tensor parallelism over the best number of identical machines. */
function tensorOf(question: Question): readonly Way[] {
  const { model, machines, users, talk } = question;
  const tokens = users * (talk.prompt + talk.answer);
  const parts = [...Map.groupBy(machines, ({ kind }) => kind).values()].flatMap((equal) =>
    equal.flatMap((_, place): readonly Part[] => {
      const taking = equal.slice(0, place + 1);
      const share = { layers: model.layers, part: 1 / taking.length, output: 1 / taking.length };
      const isHeld = shareBytes(model, share, tokens) <= taking[0]!.memoryBytes;
      if (taking.length < 2 || model.keyHeads % taking.length !== 0 || !isHeld) return [];
      const split: Split = {
        ...{ kind: "tensor", machines: taking, users, batch: users },
        shares: taking.map(() => share),
      };
      return [partOf(question, `tensor-of-${taking.length}`, split, taking)];
    }),
  );
  if (parts.length === 0) return [];
  const best = parts.reduce((most, one) => (one.expected.tokensPerS > most.expected.tokensPerS ? one : most));
  return [{ kind: "tensor", parts: [best] }];
}

/** Analytical estimate of tokens/s, summed over all parts. */
export function expectedSpeed({ parts }: Way): number {
  return parts.reduce((sum, { expected, times }) => sum + times * expected.tokensPerS, 0);
}
