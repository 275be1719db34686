/**
 * The processor time per text of a sentence model, which is downloaded if need be.
 * Usage: npm run bench -- sentence [--model OWNER/NAME] [--backend wasm|native] [--rounds 5] [--python PATH]
 * With `--python`, an interpreter that has sentence-transformers, each round alternates with PyTorch on one thread.
 * Prints a line of JSON for each workload, with medians and ranges over the rounds.
 */
import { medianOf } from "../../../models/base/median.ts";
import { MINILM } from "../../../models/encoder/text-network.ts";
import { MESSAGE_PAIRS } from "../../addons/text/encoders/message-pairs.ts";
import { fetchModel } from "../../addons/text/neural/hub/download.ts";
import { isModelFile } from "../../addons/text/neural/sentence/model-folder.ts";
import { openSentenceNetwork } from "../../addons/text/neural/sentence/sentence-network.ts";
import { onBackend } from "../../platform/node/tensorflow.ts";
import { startPython } from "../python-sentences.ts";
import { cpuSeconds, memoryMb } from "./measure.ts";
import { choiceOf, numberOf, optionsOf } from "./options.ts";

const values = optionsOf({
  model: { type: "string", default: MINILM.model },
  backend: { type: "string", default: "wasm" },
  rounds: { type: "string", default: "5" },
  python: { type: "string" },
});
const rounds = numberOf("rounds", values.rounds, { least: 1, isWhole: true });
const backend = choiceOf("backend", values.backend, ["wasm", "native"]);

const messages = [...new Set(MESSAGE_PAIRS.flatMap(({ first, second }) => [first, second]))];
const short = messages.slice(0, 16);
/** The texts of each call. */
const WORKLOADS = { single: short.map((text) => [text]), batch: [short], overlong: [[messages.join(" ")]] };

function summarise(samples: number[]): string {
  const [middle, least, most] = [medianOf(samples), Math.min(...samples), Math.max(...samples)].map((sample) =>
    Number(sample.toPrecision(3)),
  );
  return `${middle} (${least}–${most})`;
}

const { folder } = await fetchModel({ model: values.model }, { isWanted: isModelFile });
const python = values.python === undefined ? undefined : await startPython(values.python);
await onBackend(backend === "wasm" ? "training-wasm" : backend, async (tf) => {
  const network = openSentenceNetwork(tf, folder, undefined);
  for (const [workload, calls] of Object.entries(WORKLOADS)) {
    const oursMs: number[] = [];
    const pythonMs: number[] = [];
    let largestDifference = 0;
    for (let round = 0; round <= rounds; round++) {
      const startS = cpuSeconds();
      const encoded = calls.flatMap((texts) => network.encode(texts));
      const cpuS = cpuSeconds() - startS;
      const reference = await python?.encode(folder, calls);
      if (round === 0) continue; // it warms both up
      oursMs.push((1000 * cpuS) / encoded.length);
      if (reference === undefined) continue;
      pythonMs.push((1000 * reference.cpuS) / encoded.length);
      for (const [text, { vector }] of encoded.entries())
        largestDifference = Math.max(
          largestDifference,
          ...vector.map((component, at) => Math.abs(component - reference.vectors[text][at])),
        );
    }
    const ratios = pythonMs.map((ms, round) => oursMs[round] / ms);
    const comparison = python && { pythonMs: summarise(pythonMs), ratio: summarise(ratios), largestDifference };
    console.log(
      JSON.stringify({ workload, oursMs: summarise(oursMs), ...comparison, peakMb: Math.round(memoryMb().peak) }),
    );
  }
});
python?.close();
