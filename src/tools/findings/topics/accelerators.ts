/** docs/findings/accelerators.md */
import type { TopLevelSpec } from "vega-lite";
import { formatShare, formatTwoDigits } from "../../../../models/base/number-format.ts";
import { lineSpec } from "../charts.ts";
import { TIE_FACTOR } from "../contest.ts";
import { table, whole } from "../format.ts";
import type { Results } from "../summary.ts";
import { figure, scenarioLink, type Topic, type TopicContent } from "./topic.ts";

/** Swept values of `nodes.accelerator`. */
const SLOW = "{kind: slim-llama, clock: 25 MHz}";
const FAST = "slim-llama";
const CUTIE = "tcn-cutie";
const SLOW_WAKING_LATE = "{kind: slim-llama, clock: 25 MHz, wakeUp: 5 ms}";

/** The published operating points. */
const CHIPS = { "Slim-Llama, 25 MHz": SLOW, "TCN-CUTIE": CUTIE, "Slim-Llama, 200 MHz": FAST };

/** Those, and the variations of what is assumed. */
const VARIANTS = {
  "Slim-Llama, 25 MHz": SLOW,
  "Slim-Llama, 25 MHz, waking in 5 ms": SLOW_WAKING_LATE,
  "Slim-Llama, 25 MHz, with flash at 10 MB/s": "{kind: slim-llama, clock: 25 MHz, load: 10 MB/s}",
  "Slim-Llama, 25 MHz, at the efficiency of 200 MHz":
    "{kind: slim-llama, clock: 25 MHz, operationsPerSecond: 6140000000}",
  "TCN-CUTIE": CUTIE,
  "TCN-CUTIE, waking in 0.1 ms": "{kind: tcn-cutie, wakeUp: 0.1 ms}",
  "TCN-CUTIE, waking in 5 ms": "{kind: tcn-cutie, wakeUp: 5 ms}",
  "TCN-CUTIE, using one of 96 channels": "{kind: tcn-cutie, operationsPerSecond: 56000000000}",
  "Slim-Llama, 200 MHz": FAST,
  "Slim-Llama, 200 MHz, waking in 0.1 ms": "{kind: slim-llama, wakeUp: 0.1 ms}",
  "Slim-Llama, 200 MHz, waking in 5 ms": "{kind: slim-llama, wakeUp: 5 ms}",
};

/** Eight layers of 96 × 96 × 3 × 3 weights (pulp-platform/CUTIE, conf/cutie_conf.sv). */
const CUTIE_WEIGHTS = 663_552;
const WEIGHTS_PER_BYTE = 4;
/** A dense network spends two operations on each weight. */
const DENSE_OPERATIONS_PER_BYTE = 2 * WEIGHTS_PER_BYTE;

/** Each model and sampling period at which the processor keeps up. Gains above 1 favour the accelerator. */
function listGains({ accelerator: { points } }: Results, processor: string, isDense = false) {
  const ofShape = points.filter(
    (point) => (Math.round(point.operations / point.modelBytes) === DENSE_OPERATIONS_PER_BYTE) === isDense,
  );
  return ofShape.flatMap((point) => {
    const cpu = ofShape.find(
      (other) => other.processor === "cpu" && other.every === point.every && other.operations === point.operations,
    );
    if (point.processor !== processor || cpu === undefined) return [];
    return { ...point, cpu, lifetimeGain: point.lifeDays / cpu.lifeDays, latencyGain: cpu.latencyS / point.latencyS };
  });
}

/** The most operations up to which the accelerator loses at every rate, and the fewest from which it gains at every rate. */
function findBreakEven(gains: ReturnType<typeof listGains>, gain: "lifetimeGain" | "latencyGain") {
  const operationsOf = (pays: boolean) => gains.flatMap((point) => (point[gain] > 1 === pays ? point.operations : []));
  const losing = operationsOf(false);
  const paying = operationsOf(true);
  const lastLoss = Math.max(...losing);
  const firstGain = Math.min(...paying);
  return {
    low: Math.max(...losing.filter((operations) => operations < firstGain)),
    high: Math.min(...paying.filter((operations) => operations > lastLoss)),
    dependsOnRate: lastLoss >= firstGain,
  };
}

/** The fewest simulated operations from which an accelerator extends the lifetime at every rate. */
function paysFrom(results: Results, processor: string, isDense = false): number {
  return findBreakEven(listGains(results, processor, isDense), "lifetimeGain").high;
}

function gainSpec(results: Results): TopLevelSpec {
  return lineSpec({
    x: { title: "Operations per sample", values: [1e4, 1e5, 1e6, 1e7, 1e8], format: "~s" },
    y: { title: "Lifetime, accelerator ÷ processor", values: [0.1, 0.3, 1, 3, 10, 30, 100], format: "~g" },
    yScale: "log",
    legend: "Accelerator",
    dashLegend: "One sample every",
    baseline: 1,
    points: Object.entries(CHIPS).flatMap(([series, chip]) =>
      listGains(results, chip)
        .filter(({ every }) => every === "1 s" || every === "1 min")
        .map((point) => ({ series, dash: point.every, x: point.operations, y: point.lifetimeGain })),
    ),
  });
}

function renderData(results: Results): string {
  const breakEven = (chip: string, gain: "lifetimeGain" | "latencyGain", isDense = false) => {
    const { low, high } = findBreakEven(listGains(results, chip, isDense), gain);
    if (!Number.isFinite(high)) return `> ${whole(low)}`;
    return Number.isFinite(low) ? `${whole(low)} to ${whole(high)}` : `< ${whole(high)}`;
  };
  const breakEvens = Object.entries(VARIANTS).map(([label, chip]) => [
    label,
    breakEven(chip, "lifetimeGain"),
    breakEven(chip, "lifetimeGain", true),
    breakEven(chip, "latencyGain"),
  ]);
  const periods = [...new Set(results.accelerator.points.map(({ every }) => every))];
  const worthwhile = Object.entries(CHIPS).map(([label, chip]) => [
    label,
    ...periods.map((period) => {
      const first = listGains(results, chip).find((point) => point.every === period && point.lifetimeGain > TIE_FACTOR);
      return first === undefined ? "none" : whole(first.operations);
    }),
  ]);
  const [slow, fast] = [SLOW, FAST].map((chip) => listGains(results, chip).findLast(({ every }) => every === "1 min")!);
  const largest = Object.entries({ processor: fast.cpu, "Slim-Llama, 25 MHz": slow, "Slim-Llama, 200 MHz": fast }).map(
    ([label, { latencyS, lifeDays }]) => [label, `${formatTwoDigits(latencyS)} s`, whole(lifeDays)],
  );
  return `The break-even lies between these simulated numbers of operations per sample, at every sampling rate. The models are transformers, unless they are called dense. TCN-CUTIE holds ${whole(CUTIE_WEIGHTS)} weights, so larger models are left out on it.
At 200 MHz, Slim-Llama's peak current costs some of the cell's [usable charge](models/energy.md#coin-cells), so rare samples need a larger model to gain than frequent ones.

${table(["Accelerator", "Break-even in lifetime", "In lifetime, for a dense network", "In latency"], breakEvens)}

These are the fewest simulated operations that gain ${formatShare(TIE_FACTOR - 1)} in lifetime:

${table(["One sample every", ...periods], worthwhile)}

The whole of all-MiniLM-L6-v2 takes ${whole(fast.operations / 1e6)} million operations for 12 tokens. These results, at one sample a minute, are hypothetical, since its ${(fast.modelBytes / 1e6).toFixed(1)} MB exceed the board's flash.

${table(["MiniLM on", "Latency", "Lifetime, days"], largest)}`;
}

function write(results: Results): TopicContent {
  const [slow, cutie, fast] = Object.values(CHIPS).map((chip) => paysFrom(results, chip));
  const gainsOf = (chip: string) => [...listGains(results, chip), ...listGains(results, chip, true)];
  const slowGains = gainsOf(SLOW);
  const againstSlow = [CUTIE, FAST].flatMap(gainsOf).map((point) => ({
    ...point,
    slow: slowGains.find(({ cpu }) => cpu === point.cpu)!,
  }));
  const breakEvens = Object.values(VARIANTS)
    .filter((chip) => chip.includes("25 MHz") || chip.includes(CUTIE))
    .flatMap((chip) => [listGains(results, chip), listGains(results, chip, true)])
    .flatMap((gains) => [findBreakEven(gains, "lifetimeGain"), findBreakEven(gains, "latencyGain")]);
  const [often, rarely] = ["1 s", "1 min"].map((period) =>
    listGains(results, SLOW).filter(({ every, operations }) => every === period && operations >= slow),
  );
  return {
    advice: `**Encode on the board's processor, unless the encoder takes about ${whole(slow)} operations per sample or more.** From that size, Slim-Llama at 25 MHz extends battery life. TCN-CUTIE does so from ${whole(cutie)} operations, and Slim-Llama at 200 MHz from ${whole(fast)}.
Choose the chip and clock with the lowest power, and expect a large gain only if samples are frequent or the model is far larger.`,
    evidence: `Slim-Llama and TCN-CUTIE are research chips for networks whose weights are −1, 0 or 1. In ${scenarioLink(results.accelerator)}, an nRF52840 on a coin cell encodes every sample, on its own processor or on an accelerator. We simulate only the cost of the models, which are transformers scaled down from all-MiniLM-L6-v2.

${figure("accelerator", "The accelerators' gain in lifetime against the model's operations")}

An accelerator spends most of a call waking and loading its weights from flash, at its full power. Small models therefore lose, and low power matters more than speed. A line ends early where the processor cannot keep up, or the model does not fit the chip.`,
    limits: [
      `Neither chip's wake-up time is published. We assume 1 ms; with 5 ms, Slim-Llama at 25 MHz pays only from ${whole(paysFrom(results, SLOW_WAKING_LATE))} operations. The chips' sleep, their flash and Slim-Llama's speed at 25 MHz are [assumed too](../models/energy.md#computation).`,
      "The real TCN-CUTIE runs only convolutions with ternary activations. We assume that your network can take that form at the same size.",
      `A dense network uses each loaded weight only once, so it gains less. On Slim-Llama at 25 MHz, it pays from ${whole(paysFrom(results, SLOW, true))} operations.`,
      "We count only the power of a chip's core, which favours the chip. We did not test whether these models stay accurate with ternary weights.",
    ],
    statements: {
      "the chips pay in the order of their power": slow < cutie && cutie < fast,
      "the lowest power lasts longest": againstSlow.every((point) => point.slow.lifeDays >= point.lifeDays),
      "rare samples gain less": often.every((point, i) => point.lifetimeGain > rarely[i].lifetimeGain),
      "the sampling rate moves the break-even only at 200 MHz":
        breakEvens.every(({ dependsOnRate }) => !dependsOnRate) &&
        findBreakEven(listGains(results, FAST), "lifetimeGain").dependsOnRate,
      "a slower wake-up moves it": paysFrom(results, SLOW_WAKING_LATE) > slow,
      "TCN-CUTIE runs only models that fit it": results.accelerator.points.every(
        ({ processor, modelBytes }) => !processor.includes(CUTIE) || modelBytes * WEIGHTS_PER_BYTE <= CUTIE_WEIGHTS,
      ),
      "dense networks pay later": paysFrom(results, SLOW, true) > slow,
    },
    figures: { accelerator: gainSpec(results) },
    data: renderData(results),
  };
}

export const ACCELERATORS: Topic = {
  name: "accelerators",
  title: "Ternary accelerators",
  studies: ["accelerator"],
  write,
};
