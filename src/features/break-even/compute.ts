/** Break-even analysis: the energy of encoding and comparing a sample against that of sending it. */

import { acceleratorCatalogue } from "../../../models/accelerator/catalogue.ts";
import {
  boardProcessor,
  canRun,
  type Processor,
  selectProcessor,
  workDurationUs,
} from "../../../models/accelerator/processor.ts";
import type { Encoder } from "../../../models/base/encoder.ts";
import { bits32, streamKey } from "../../../models/base/random.ts";
import { US_PER_S } from "../../../models/base/units.ts";
import type { WeightFormat } from "../../../models/base/work.ts";
import type { Board } from "../../../models/board/board.ts";
import { encoders } from "../../../models/encoder/catalogue.ts";
import { comparisonWork, WorkCounter } from "../../../models/encoder/kernels/counted-kernels.ts";
import { multiplyTernary, TernaryMatrix } from "../../../models/encoder/kernels/ternary-matrix.ts";
import { LetterGrams } from "../../../models/encoder/letter-grams.ts";
import { levelWork } from "../../../models/encoder/level-hdc.ts";
import { networkWork } from "../../../models/encoder/model-cost.ts";
import {
  MINI_LM,
  transformerOperations,
  transformerWeights,
} from "../../../models/encoder/sentence/transformer-cost.ts";
import type { Work } from "../../../sim/host.ts";
import { radioCatalogue } from "../../../sim/radio/catalogue.ts";
import { findRadio } from "../../../sim/radio/medium-factory.ts";
import type { ReferenceDevice } from "../../../sim/radio/radio-advice.ts";
import type { RadioModel } from "../../../sim/radio/radio-model.ts";
import { builtInScenario } from "../../loader/load.ts";
import { withSetupErrors } from "../../run/base/setup-error.ts";
import { assumedWeights } from "../../run/checks/model-weights.ts";
import { sampledTexts } from "../../run/plan/text-cost.ts";
import type { RunResult } from "../../run/result/result.ts";
import { run } from "../../run/run.ts";
import { buildWorld } from "../../run/setup/world.ts";
import { buildBoard } from "../../run/site/board.ts";
import type { FileTexts } from "../../run/site/file-texts.ts";
import type { Scenario, Settings } from "../../scenario/resolved.ts";
import { distilledEncoders, encoderSettings, neuralEncoders, ownEncoders } from "../../scenario/trained-encoders.ts";
import type { BreakEven, MessageCost } from "./break-even-result.ts";
import { measuredCosts, pricedProtocols, simulatedCost } from "./message-cost.ts";

/**
 * Energy per sample: its share of one processor call, plus sleep until the next. If samples come faster than the processor can wake, it
 * stays awake at its active current, since idle currents are rarely published.
 * @param batch samples per call, all but the last decided late
 * @returns `undefined` if it still cannot keep up
 */
export function decisionEnergyJ(
  work: Work,
  processor: Processor,
  supplyV: number,
  periodUs: number,
  batch = 1,
): number | undefined {
  const { activeA, sleepA } = processor;
  const batchUs = batch * periodUs;
  const callUs = workDurationUs(work, processor, batch);
  if (callUs <= batchUs) return (supplyV * (activeA * callUs + sleepA * batchUs)) / US_PER_S / batch;
  if (workDurationUs(work, { ...processor, wakeUs: 0 }, batch) > batchUs) return undefined;
  return (supplyV * (activeA + sleepA) * periodUs) / US_PER_S;
}

// The encoders in the break-even analysis, each with its counted work per sample.

/** A machine's message, as input for text encoders. */
export const EXAMPLE_TEXT = "Bearing 3 is running hot, vibration is rising";
/** BERT word pieces of that text, including start and end marks. */
const TOKENS = 12;
const DIMENSIONS = 384;
/** Bins of a spectrum. */
const SPECTRUM = 128;

/**
 * Universal Sentence Encoder lite on {@link EXAMPLE_TEXT}, counted in TensorFlow.js, which is optional; a test recounts it.
 */
export const SENTENCE_ENCODER: Work = networkWork(112_989_651, 4_927_402, "float");

/** The cost of all-MiniLM-L6-v2 on {@link EXAMPLE_TEXT}. */
export function miniLmWork(weights: WeightFormat): Work {
  return networkWork(transformerOperations(MINI_LM, TOKENS), transformerWeights(MINI_LM), weights);
}

interface CountedEncoder {
  readonly name: string;
  readonly about: string;
  readonly work: Work;
  readonly isHypothetical?: boolean;
}

/**
 * The scenario's trained encoders and tables, one for each file, its neural and distilled text encoders, and its level encoders that state a model's cost.
 * @throws SetupError
 */
export function countOwnEncoders(scenario: Scenario, text: FileTexts): readonly CountedEncoder[] {
  const stated = encoderSettings(scenario.settings).flatMap(({ path, settings }) =>
    (settings?.kind === "level-hdc" || settings?.kind === "level-bundle") && settings.operations !== undefined
      ? [{ path, settings, label: path.join(".") }]
      : [],
  );
  const trained = ownEncoders(scenario.settings).map(({ path, settings }) => ({
    path,
    settings,
    label: settings.kind === "table" ? settings.file : settings.model,
  }));
  const neural = [...neuralEncoders(scenario.settings), ...distilledEncoders(scenario.settings)].map(
    ({ path, settings }) => ({
      path,
      settings,
      label: path.join("."),
    }),
  );
  const all = [...trained, ...neural, ...stated];
  if (all.length === 0) return [];
  const { encoding, world } = buildWorld(scenario, text);
  const counted = all.map(({ path, settings, label }) => {
    const encoder: Encoder = withSetupErrors(path, () => encoders[settings.kind].build(settings as never, encoding));
    const { dimensions, meanWorkOf } = encoder;
    const work = meanWorkOf?.(sampledTexts(world.nodes, world.durationUs, world.warmupUs)) ?? encoder.work;
    const fallback = work.weights === "ternary" ? "" : "; beside an accelerator for ternary weights, the board runs it";
    const measured = work.measured ? "; its measured cost is applied to every processor, but holds for one only" : "";
    const about = `a ${encoding.texts ? "text" : "sample"} of the sensor as ${dimensions} dimensions, with ${work.weights} weights${fallback}${measured}`;
    return { name: `${settings.kind} (${label})`, about, work, isHypothetical: assumedWeights(encoder) === "ternary" };
  });
  return [...new Map(counted.map((entry) => [entry.name, entry])).values()];
}

function countedEncoders(): readonly CountedEncoder[] {
  const key = streamKey("break-even", "encoder");
  return [
    {
      name: "level hypervectors",
      about: `one number as a vector of ${DIMENSIONS} signs`,
      work: levelWork(DIMENSIONS),
    },
    {
      name: "random projection",
      about: `a spectrum of ${SPECTRUM} values, ternary projection to ${DIMENSIONS}`,
      work: projectionWork((at) => bits32(key, at)),
    },
    {
      name: "letter hypervectors",
      about: `“${EXAMPLE_TEXT}”, as letter trigrams`,
      work: withComparison(new LetterGrams(DIMENSIONS).workOf(EXAMPLE_TEXT), DIMENSIONS),
    },
    {
      name: "sentence encoder",
      about: "the same text, using Universal Sentence Encoder lite with 32-bit weights (use-lite)",
      work: withComparison(SENTENCE_ENCODER, 512),
    },
    {
      name: "MiniLM-sized network",
      about: `the same text in ${TOKENS} word pieces, using a six-layer transformer with 8-bit weights`,
      work: withComparison(miniLmWork("int8"), MINI_LM.width),
    },
    {
      name: "ternary MiniLM",
      about: "the same network, if it kept its accuracy with ternary weights, which rounding alone does not achieve",
      work: withComparison(miniLmWork("ternary"), MINI_LM.width),
      isHypothetical: true,
    },
  ];
}

/** Counts the work of a projection with equally likely ternary weights. */
function projectionWork(draw: (at: number) => number): Work {
  const weights = Int8Array.from({ length: DIMENSIONS * SPECTRUM }, (_, at) => ((draw(at) >>> 0) % 3) - 1);
  const matrix = new TernaryMatrix(weights, DIMENSIONS, SPECTRUM);
  const counter = new WorkCounter();
  multiplyTernary(matrix, new Int8Array(SPECTRUM), new Int32Array(DIMENSIONS), counter);
  return withComparison({ ...counter.work, modelBytes: matrix.bytes }, DIMENSIONS);
}

/** Adds the comparison with the last vector sent, at one byte per component. */
function withComparison(work: Work, dimensions: number): Work {
  const { operations, bytes } = comparisonWork(dimensions);
  return { ...work, operations: work.operations + operations, bytes: work.bytes + bytes };
}

// The processors that a node can encode with, and their energy per decision.

type AcceleratorSettings = Settings["nodes"]["accelerator"];

/** The board's CPU (`cpu`) and all accelerators: the scenario's as configured, others with defaults. */
export function availableProcessors(board: Board, configured: AcceleratorSettings) {
  return Object.entries(acceleratorCatalogue).map(([name, model]) => ({
    name,
    power: model.scope,
    isHypothetical: model.source.startsWith("hypothetical"),
    // The settings were decoded with this kind's description.
    processor:
      model.build((name === configured.kind ? configured : defaultsOf(name)) as never, { board }) ??
      boardProcessor(board),
  }));
}

/** An accelerator's default settings. */
function defaultsOf(kind: string): AcceleratorSettings {
  const text = `{ title: Defaults, seed: any, duration: 1 s, nodes: { count: 1, accelerator: ${kind} }, topology: line, sensor: { kind: vibration }, protocols: { send-all: } }`;
  return builtInScenario(text).settings.nodes.accelerator;
}

/** Sampling periods tried besides the scenario's own. */
const PERIODS_S = [1, 60, 3600];

/**
 * Computes the analysis.
 * @param result a run of the priced protocols with these settings
 * @param batch samples decided at once
 * @param own the scenario's encoders, which come before the reference ones
 */
export function computeBreakEven(
  result: RunResult,
  settings: Settings,
  batch = 1,
  own: readonly CountedEncoder[] = [],
): BreakEven {
  const board = buildBoard(settings.nodes);
  const processors = availableProcessors(board, settings.nodes.accelerator);
  const simulated = simulatedCost(result, radioName(settings));
  const everyS = [...new Set([scenarioPeriodS(result), ...PERIODS_S])];
  return {
    scenario: result.scenario,
    board: settings.nodes.board,
    processor: settings.nodes.accelerator.kind,
    batch,
    everyS,
    messages: [...(simulated === undefined ? [] : [simulated]), ...referenceCosts(), ...measuredCosts],
    encoders: [...own, ...countedEncoders()].map(({ name, about, work, isHypothetical = false }) => ({
      name: isHypothetical ? `hypothetical ${name}` : name,
      about,
      operations: work.operations,
      bytes: work.bytes,
      modelBytes: work.modelBytes ?? 0,
      weights: work.weights ?? null,
      isHypothetical,
      decisions: processors.map(({ processor, ...named }) => ({
        ...named,
        processor: named.name,
        isUnfit: !canRun(processor, work),
        energyJ: everyS.map(
          (every) =>
            decisionEnergyJ(
              work,
              selectProcessor(work, { board, accelerator: processor }),
              board.supplyV,
              every * US_PER_S,
              batch,
            ) ?? null,
        ),
      })),
    })),
  };
}

/** The mean sampling period, to two digits. */
function scenarioPeriodS({ durationS, warmupS = 0, nodes, protocols }: RunResult): number {
  const { samples } = Object.values(protocols)[0].metrics;
  return Number((((durationS - warmupS) * nodes) / samples).toPrecision(2));
}

function radioName({ radio }: Settings): string {
  return findRadio(radio.kind)?.displayName(radio) ?? "links";
}

/** The sampling period is long enough for duty-cycle limits. */
const singleDeviceScenario = ({ title, board }: ReferenceDevice) => `
title: ${title}
seed: any
duration: 1 h
nodes: { count: 1, board: ${board}, gateways: 1, placement: { kind: line, spacing: 20 m } }
channel: { pathLoss: { kind: log-distance } }
sensor: { kind: vibration, every: 5 min }
audience: sink
`;

/** Message costs of the reference radios, each simulated with a single device. */
function referenceCosts(): readonly MessageCost[] {
  return Object.entries<RadioModel>(radioCatalogue).flatMap(([kind, { advice }]) => {
    const { referenceDevice } = advice;
    if (referenceDevice === undefined) return [];
    const device = singleDeviceScenario(referenceDevice);
    return Object.entries(referenceDevice.settings).map(([name, settings]) =>
      simulateCost(name, `${device}radio: ${JSON.stringify({ kind, ...settings })}\n`),
    );
  });
}

function simulateCost(name: string, text: string): MessageCost {
  const { settings } = builtInScenario(`${text}protocols: { send-all: }`);
  const scenario = builtInScenario(`${text}protocols: ${JSON.stringify(pricedProtocols(settings))}`);
  const price = simulatedCost(run(scenario, () => "").result, name);
  if (price === undefined) throw new Error(`A message over ${name} costs no energy.`);
  return { ...price, from: "simulated" };
}
