/** The table that compares strategies for running a model. */
import { fewDigits } from "../../../reports/number.ts";
import { alignedLines } from "../../../reports/text.ts";
import type { Result } from "./answer.ts";
import { machineWords } from "./phrases.ts";
import { machinesIn } from "./sentences.ts";
import type { Question } from "./ways.ts";

const TITLES = ["soonest first", "tokens/s", "first token", "answer", "J a token", "limited by", "layers"];

/** Returns the table's lines. */
export function tableOf(question: Question, results: readonly Result[]): readonly string[] {
  return alignedLines([
    TITLES,
    ...results.map((result) => [
      wayWords(question, result),
      fewDigits(result.tokensPerS),
      `${fewDigits(result.firstTokenS)} s`,
      `${fewDigits(result.answerS)} s`,
      fewDigits(result.tokenJ),
      result.limit,
      layerWords(result),
    ]),
  ]);
}

/** Names a strategy: "pipeline of 3, states as JSON". */
export function wayWords({ machines }: Question, result: Result): string {
  const taking = machinesIn(result);
  if (result.kind === "alone") return `${machineWords(taking, taking).replace(/^the /u, "")} alone`;
  if (result.kind === "copies")
    return `a copy on each of ${result.way.parts.reduce((sum, { times }) => sum + times, 0)}`;
  const many = taking.length === machines.length ? `all ${taking.length}` : String(taking.length);
  if (result.kind === "tensor") return `tensor parallelism of ${many}`;
  const form = { pipeline: "", json: ", states as JSON", "8-bit": ", states in 8 bits" }[result.kind];
  return `pipeline of ${many}${form}`;
}

/** Formats the layers per machine: "Raspberry Pi 5 1 + 1, Mac mini M4 30". */
export function layerWords({ kind, way }: Result): string {
  const { split, machines } = way.parts[0]!;
  if (kind === "alone" || kind === "copies") return "all";
  if (kind === "tensor")
    return `1/${machines.length} of each on ${machineWords(machines, machines).replace(/^the /u, "")}`;
  const byKind = Map.groupBy(
    machines.map((machine, place) => ({ machine, layers: split.shares[place]!.layers })),
    ({ machine }) => machine.kind.name,
  );
  return [...byKind].map(([name, own]) => `${name} ${sumWords(own.map(({ layers }) => layers))}`).join(", ");
}

/** "3 + 3 + 2", or "10 × 3". */
function sumWords(layers: readonly number[]): string {
  const equal = Map.groupBy(layers, (one) => one);
  return [...equal].map(([one, all]) => (all.length > 1 ? `${all.length} × ${one}` : String(one))).join(" + ");
}
