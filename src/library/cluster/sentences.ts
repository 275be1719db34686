/** The recommendation of `resonance cluster` as text: best strategy, its speed, alternatives and assumptions. */
import { fewDigits } from "../../../reports/number.ts";
import { capital, listWords } from "../../../reports/protocols/words.ts";
import type { Result } from "./answer.ts";
import { gigabytes, machineWords, speedWords } from "./phrases.ts";
import { type Machine, neededBytes, type Question, type WayKind } from "./ways.ts";

/**
 * Speed-up that justifies a more complex strategy. Our choice: two thirds of published clusters were predicted within this factor, and most
 * of the others were slower than predicted.
 */
const WORTH = 1.2;
/** Copies come first: they need little or no batching across users. */
const SIMPLE: readonly WayKind[] = ["copies", "alone", "pipeline", "tensor", "8-bit", "json"];
/** A longer time to first token is mentioned. Our choice. */
const LONG_S = 10;

/**
 * Chooses the simplest strategy that is nearly as fast as the fastest.
 * @param results fastest first
 */
export function bestOf(results: readonly Result[]): Result {
  const able = results.filter(({ answerS }) => answerS <= WORTH * results[0]!.answerS);
  return able.toSorted((one, other) => SIMPLE.indexOf(one.kind) - SIMPLE.indexOf(other.kind))[0]!;
}

/**
 * Formats the recommendation as sentences.
 * @param results fastest first
 */
export function answerSentences(question: Question, results: readonly Result[]): readonly string[] {
  const { machines, talk } = question;
  const best = bestOf(results);
  const isSlow = best.firstTokenS > LONG_S;
  return [
    headline(question, best),
    ...(machines.length === 1 ? [] : alternatives(question, results, best)),
    ...(isSlow ? [`To read a question of ${talk.prompt} tokens takes ${fewDigits(best.firstTokenS)} s first.`] : []),
  ];
}

function headline({ machines, network, users, model }: Question, best: Result): string {
  const who = machineWords(machinesIn(best), machines);
  const speed = `${isHopeful(best) ? "up to " : ""}${speedWords(best.tokensPerS)}${users > 1 ? ` for ${users} users together` : ""}`;
  if (machines.length === 1) return `${model.name} on ${who}: ${speed}.`;
  if (best.kind === "alone") return `Use ${who} alone: ${speed}.`;
  if (best.kind === "copies") return `Run a copy of the model on each machine, and share the users out: ${speed}.`;
  const how = best.kind === "tensor" ? "Split every layer between" : "Share the layers out among";
  return `${how} ${who}: ${speed} over ${network.name}.`;
}

/** Whether published implementations mostly fall short of the prediction: tensor parallelism and batching. */
function isHopeful({ kind, way }: Result): boolean {
  return kind === "tensor" || way.parts.some(({ split }) => split.batch > 1);
}

function alternatives(question: Question, results: readonly Result[], best: Result): readonly string[] {
  const { machines, network, model } = question;
  const alone = results.find(({ kind }) => kind === "alone");
  const aloneWords =
    alone && `${capital(machineWords(machinesIn(alone), machines))} alone: ${fewDigits(alone.tokensPerS)}.`;
  const copies = results.find(({ kind }) => kind === "copies");
  if (best.kind === "alone")
    return [
      ...(copies === undefined
        ? []
        : [
            `With a copy on each machine: ${fewDigits(copies.tokensPerS)}, and answers begin after ${fewDigits(copies.firstTokenS)} instead of ${fewDigits(best.firstTokenS)} s.`,
          ]),
      ...sharedSentences(question, results, best),
    ];
  if (best.kind === "copies") {
    const shared = sharedIn(question, results);
    const over =
      shared && `One copy shared out among ${machineWords(machinesIn(shared), machines)} over ${network.name}`;
    return [aloneWords, over && `${over}: ${fewDigits(shared.tokensPerS)}.`].filter((one) => one !== undefined);
  }
  if (aloneWords !== undefined) return [aloneWords];
  const most = Math.max(...machines.map(({ memoryBytes }) => memoryBytes));
  const other = results.find(({ kind }) => kind !== best.kind && (kind === "tensor" || kind === "pipeline"));
  const how = other?.kind === "tensor" ? "With every layer split" : "With whole layers on each";
  return [
    `No machine holds ${model.name} alone: it takes ${gigabytes(neededBytes(question))}, and there are at most ${gigabytes(most)}.`,
    ...(other === undefined ? [] : [`${how}: ${fewDigits(other.tokensPerS)}.`]),
  ];
}

/** Describes distribution when it gains little or nothing, and when it would help. */
function sharedSentences(question: Question, results: readonly Result[], best: Result): readonly string[] {
  const { machines, network, users } = question;
  const shared = sharedIn(question, results);
  if (shared === undefined) return [];
  const own = machinesIn(best);
  const rest = machinesIn(shared).filter((machine) => !own.includes(machine));
  const isWithBest = rest.length < machinesIn(shared).length;
  const who = isWithBest ? `with ${otherWords(rest, machines)}` : `among ${machineWords(machinesIn(shared), machines)}`;
  const isForMany = users === 1 && machines.filter(({ kind }) => kind === own[0]!.kind).length > 1;
  const isFaster = shared.tokensPerS > best.tokensPerS;
  return [
    `Shared ${who} over ${network.name}: ${fewDigits(shared.tokensPerS)}${isFaster ? ", too little more to count on" : ""}.`,
    `More machines help with models that do not fit ${machineWords(own, machines)}${isForMany ? ", and with several users at a time" : ""}.`,
  ];
}

/** The fastest distributed strategy, preferring one that uses all machines. */
function sharedIn({ machines }: Question, results: readonly Result[]): Result | undefined {
  const shared = results.filter(({ kind }) => kind === "pipeline" || kind === "tensor");
  return shared.find((one) => machinesIn(one).length === machines.length) ?? shared[0];
}

/** "the 2 Raspberry Pi 5", "the 9 others". */
function otherWords(rest: readonly Machine[], all: readonly Machine[]): string {
  const kinds = new Set(rest.map(({ kind }) => kind));
  const isWhole = all.every((machine) => !kinds.has(machine.kind) || rest.includes(machine));
  if (isWhole) return machineWords(rest, all);
  return rest.length === 1 ? "the other one" : `the ${rest.length} others`;
}

/** The machines that a result uses; for copies, one of each kind. */
export function machinesIn({ way }: Result): readonly Machine[] {
  return way.parts.flatMap(({ machines }) => machines);
}

/** Measured on an M1 Pro: 24 tokens a second for one, 71 for eight. */
const TOGETHER =
  "a program that computes the tokens of several users together at full speed (llama.cpp on a Mac writes three times as many for eight users as for one: its pull 10581)";

/** Lists the defaults assumed for options that were not given. */
export function assumedSentence(
  { network, machines, talk, users }: Question,
  isTalkSaid: boolean,
  ofModel: readonly string[] = [],
): string {
  const silent = new Set(
    machines.flatMap(({ kind }) => (kind.isNamed && kind.own?.power === undefined ? [kind.name] : [])),
  );
  const assumed = [
    ...new Set(machines.flatMap(({ kind }) => kind.assumed)),
    ...ofModel,
    ...[...silent].map((name) => `that ${name} draws as much as others of its speed`),
    ...(network.isAssumed && machines.length > 1 ? [`${network.name} between the machines (--network)`] : []),
    ...(isTalkSaid ? [] : [`questions and answers of ${talk.prompt} tokens (--prompt, --answer)`]),
    ...(users > 1 ? [TOGETHER] : []),
  ];
  return assumed.length === 0 ? "" : `Assumed: ${listWords(assumed)}.`;
}
