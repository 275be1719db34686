/** Stacked-bar charts: bytes on air by layer, energy by hardware state, latency by stage and lost frames by cause. */

import { count } from "../../../models/base/number-format.ts";
import { sumBy, sumOf } from "../../../models/base/sums.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import { formatSiQuantity, joinSentences, orZero, roundSignificant } from "../../../reports/charts/chart-values.ts";
import { fittingLabel } from "../../../reports/charts/short-labels.ts";
import {
  drawnEntries,
  isAnySelected,
  protocolsParam,
  SELECTED_PROTOCOLS_FILTER,
  siAxis,
  siFormatTransform,
  tooltipEntries,
  vegaLiteSpec,
  wrappingLegend,
} from "../../../reports/charts/spec-helpers.ts";
import { COLOUR_RANGE, INK } from "../../../reports/charts/theme.ts";
import { printable } from "../../../reports/terminal-text.ts";
import { LIFETIME } from "../../run/metrics/registry.ts";
import type { ByLayer, EnergyByState, Metrics, RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";
import { ignoresBatteries, poseQuestion } from "../../study/conclusion/index.ts";
import { runAsStudy } from "../../study/single-run-study.ts";
import { hasFollowedLife } from "../conclusion/life-notes.ts";

// Generic stacked-bar chart with one bar per protocol. Name and total go above the bar, so long names get the full width.

/** One protocol's bar, with values in the order of `parts`. */
interface Bar {
  readonly protocol: string;
  readonly values: readonly number[];
}

interface StackedBarsOptions extends Pick<Chart, "id" | "title" | "description"> {
  /** Title of the segments' category, such as "layer". */
  readonly partTitle: string;
  readonly parts: readonly string[];
  /** Name of the theme's colour range for the segments. */
  readonly range: string;
  readonly valueTitle: string;
  /** Unit symbol; empty for counts. */
  readonly unit: string;
}

const ROW_PX = 44;
/** A segment with a smaller share of the axis is under a pixel wide in a paper's column, so the legend omits it. */
const VISIBLE_SHARE = 0.003;

function stackedBarChart(bars: readonly Bar[], options: StackedBarsOptions): Chart {
  const { id, title, description, parts, partTitle, range, valueTitle, unit } = options;
  const protocols = bars.map(({ protocol }) => protocol);
  const scale = { paddingInner: 0.6, paddingOuter: 0.3 };
  const y = { field: "protocol", type: "nominal", sort: { field: "rank", op: "min" }, axis: null, scale };
  const values = bars.flatMap(({ protocol, values }, rank) =>
    values.map((value, i) => ({ protocol, rank, part: parts[i], order: i, value: roundSignificant(value) ?? 0 })),
  );
  const names = bars.map(({ protocol, values }, rank) => ({
    protocol,
    rank,
    name: printable(protocol),
    total: formatSiQuantity(sumOf(values), unit),
  }));
  const isVisible = (part: number) =>
    bars
      .map(
        ({ protocol, values }) =>
          `${isAnySelected([protocol])} && ${roundSignificant(values[part])} > ${VISIBLE_SHARE} * domain('x')[1]`,
      )
      .join(" || ");
  const legend = wrappingLegend(parts, drawnEntries(parts.map((part, i) => [part, `(${isVisible(i)})`])));
  const label = fittingLabel(protocols.map(printable), "datum.name", "width - 80");
  const aboveBar = { type: "text", color: INK, baseline: "bottom", dy: -11, fontSize: 11 };
  const spec = vegaLiteSpec({
    title,
    height: { step: ROW_PX },
    params: [protocolsParam(protocols)],
    encoding: { y },
    layer: [
      {
        data: { values },
        transform: [SELECTED_PROTOCOLS_FILTER, siFormatTransform("value", unit, "shown")],
        mark: { type: "bar" },
        encoding: {
          x: { field: "value", type: "quantitative", stack: "zero", title: valueTitle, axis: siAxis(unit) },
          color: {
            field: "part",
            type: "nominal",
            scale: { domain: [...parts], range },
            legend,
          },
          order: { field: "order", type: "quantitative" },
          tooltip: tooltipEntries({ protocol: "protocol", part: partTitle, shown: valueTitle }),
        },
      },
      {
        data: { values: names },
        transform: [SELECTED_PROTOCOLS_FILTER],
        layer: [
          {
            mark: { ...aboveBar, align: "left" },
            encoding: { x: { value: 0 }, text: { value: { expr: label } } },
          },
          {
            mark: { ...aboveBar, align: "right" },
            encoding: { x: { value: "width" }, text: { field: "total", type: "nominal" } },
          },
        ],
      },
    ],
  });
  return { id, title, description, spec, signals: { protocols } };
}

const LAYERS: readonly (readonly [keyof ByLayer, string])[] = [
  ["application", "messages"],
  ["routing", "routing"],
  ["transport", "TCP"],
  ["network", "IPv6, UDP"],
  ["fragmentation", "fragments"],
  ["link", "link"],
  ["acknowledgements", "acknowledgements"],
  ["repetitions", "repetitions"],
];

/** Charts bytes on air by layer, one bar per protocol; unused layers are omitted. */
export function bytesChart(result: RunResult): Chart | undefined {
  const protocols = Object.entries(result.protocols);
  const layers = LAYERS.filter(([layer]) =>
    protocols.some(([, { metrics }]) => orZero(metrics.bytesByLayer[layer]) > 0),
  );
  if (layers.length === 0) return undefined;
  const bars = protocols.map(([protocol, { metrics }]) => ({
    protocol,
    values: layers.map(([layer]) => orZero(metrics.bytesByLayer[layer])),
  }));
  return stackedBarChart(bars, {
    id: "bytes",
    title: "Bytes by purpose",
    partTitle: "layer",
    parts: layers.map(([, name]) => name),
    range: COLOUR_RANGE.parts,
    valueTitle: "bytes on air",
    unit: "B",
    description: joinSentences(
      "Bytes on the air by purpose: only the first segment of a bar is application payload.",
      layers.some(([layer]) => layer === "repetitions")
        ? "Repetitions are copies sent to reach sleeping neighbours."
        : "",
    ),
  });
}

/** Traffic-dependent states come first; idle listening and peripherals last. */
const STATES: readonly (readonly [keyof EnergyByState, string])[] = [
  ["sleep", "sleep"],
  ["cpu", "processor"],
  ["transmit", "transmit"],
  ["receive", "receive"],
  ["idleListening", "idle listening"],
  ["parts", "sensors and other parts"],
];

/**
 * The mean current by state of each protocol's first node to die, which adds up to that of the table; `undefined` unless all have one.
 * Energy would be the same for all nodes that empty their batteries.
 */
function firstToDieBars(result: RunResult, states: typeof STATES): Bar[] | undefined {
  const bars = Object.entries(result.protocols).map(([protocol, { firstBattery, metrics }]) => {
    const { meanCurrentA } = metrics;
    const energiesJ = states.map(([state]) => orZero(firstBattery?.drainJ?.[state]));
    const totalJ = sumOf(energiesJ);
    return meanCurrentA && totalJ > 0
      ? { protocol, values: energiesJ.map((energyJ) => (meanCurrentA * energyJ) / totalJ) }
      : undefined;
  });
  return bars.every((bar) => bar !== undefined) ? bars : undefined;
}

/** Charts energy by hardware state, one bar per protocol: of the first node to die if lifetime is the objective, otherwise of all. */
export function energyChart(result: RunResult): Chart | undefined {
  const hasParts = Object.values(result.protocols).some(({ metrics }) => orZero(metrics.energyByStateJ.parts) > 0);
  const states = STATES.filter(([state]) => state !== "parts" || hasParts);
  // An accelerator's work is booked as the processor's.
  const hasAccelerator = Object.values(result.protocols).some(({ metrics }) => orZero(metrics.acceleratorJ) > 0);
  const bars = Object.entries(result.protocols).map(([protocol, { metrics }]) => ({
    protocol,
    values: states.map(([state]) => orZero(metrics.energyByStateJ[state])),
  }));
  if (bars.every(({ values }) => values.every((value) => value === 0))) return undefined;
  const study = runAsStudy(result);
  const isLifetime = poseQuestion(study).objective.metric === LIFETIME;
  const firstToDie = isLifetime ? firstToDieBars(result, states) : undefined;
  const drawn = firstToDie ?? bars;
  const [totalTitle, totalText] = ignoresBatteries(study)
    ? ["energy without communication", "No radio was simulated, so sending and receiving cost nothing here."]
    : ["energy of all battery-powered nodes", "Where the batteries' energy goes."];
  const isDrawn = (state: keyof EnergyByState) =>
    drawn.some(({ values }) => values[STATES.findIndex(([listed]) => listed === state)] > 0);
  return stackedBarChart(drawn, {
    id: "energy",
    title: "Where the energy goes",
    partTitle: "state",
    parts: states.map(([state, name]) => (state === "cpu" && hasAccelerator ? `${name} and accelerator` : name)),
    range: COLOUR_RANGE.states,
    valueTitle: firstToDie ? "mean current of the first node to die" : totalTitle,
    unit: firstToDie ? "A" : "J",
    description: joinSentences(
      firstToDie
        ? `Each protocol's first node to die, which sets the network lifetime${hasFollowedLife(study) ? "; its current is that of the ordinary run, not of its whole life" : ""}.`
        : totalText,
      isDrawn("idleListening")
        ? "The grey part of a bar is idle listening: the cost of staying ready to receive while no frame arrives."
        : "",
      isDrawn("parts") ? "Energy for sensors and other parts is protocol-independent." : "",
    ),
  });
}

/** In the order in which a reading passes them. Their means add up to the mean latency. */
const STAGES: readonly (readonly [string, (metrics: Metrics) => number])[] = [
  ["accelerator wake-up", ({ encodingWakeUpS }) => orZero(encodingWakeUpS)],
  ["weight loading", ({ encodingLoadS }) => orZero(encodingLoadS)],
  ["compute", ({ encodingComputeS, encodingLoadS }) => orZero(encodingComputeS) - orZero(encodingLoadS)],
  ["queueing at the source", ({ encodingQueueingS }) => orZero(encodingQueueingS)],
  ["network", ({ networkLatencyS, latencyS }) => orZero((networkLatencyS ?? latencyS)?.mean)],
];

/** Charts mean latency by stage, one bar per protocol with deliveries; `undefined` if it has only one stage. */
export function latencyPartsChart(result: RunResult): Chart | undefined {
  const protocols = Object.entries(result.protocols).filter(([, { metrics }]) => metrics.deliveries > 0);
  const stages = STAGES.filter(([, meanS]) => protocols.some(([, { metrics }]) => meanS(metrics) > 0));
  if (stages.length < 2) return undefined;
  const bars = protocols.map(([protocol, { metrics }]) => ({
    protocol,
    values: stages.map(([, meanS]) => meanS(metrics)),
  }));
  const longestS = Math.max(...bars.map(({ values }) => sumOf(values)));
  const visible = stages.filter((_, stage) => bars.some(({ values }) => values[stage] > VISIBLE_SHARE * longestS));
  const chart = stackedBarChart(bars, {
    id: "latency-parts",
    title: "Where the latency arises",
    partTitle: "stage",
    parts: stages.map(([name]) => name),
    range: COLOUR_RANGE.parts,
    valueTitle: "mean latency",
    unit: "s",
    description:
      "Mean latency by stage: at the source, on its accelerator or processor, and then in the network, with medium access and relays.",
  });
  return chart && { ...chart, isTrivial: visible.length < 2 };
}

/** Maximum number of bar segments; the rarest causes are combined. */
const CAUSES_MAX = 8;
const OTHERS = "others";

/** Charts lost frames by cause, one bar per protocol. */
export function lossesChart(result: RunResult, { losses }: RunTables): Chart | undefined {
  const totals = new Map<string, number>();
  const frames = new Map<string, number>();
  losses.cause.forEach((cause, row) => {
    const lost = orZero(losses.frames[row]);
    totals.set(cause, orZero(totals.get(cause)) + lost);
    const key = JSON.stringify([losses.protocol[row], cause]);
    frames.set(key, orZero(frames.get(key)) + lost);
  });
  const causes = [...totals].filter(([, lost]) => lost > 0).sort(([, a], [, b]) => b - a);
  if (causes.length === 0) return undefined;
  const topCauses = causes.slice(0, causes.length > CAUSES_MAX ? CAUSES_MAX - 1 : CAUSES_MAX).map(([cause]) => cause);
  const rest = causes.slice(topCauses.length).map(([cause]) => cause);
  const bars = Object.keys(result.protocols).map((protocol) => {
    const lost = (cause: string) => orZero(frames.get(JSON.stringify([protocol, cause])));
    const others = sumBy(rest, lost);
    return { protocol, values: [...topCauses.map(lost), ...(rest.length > 0 ? [others] : [])] };
  });
  return stackedBarChart(bars, {
    id: "losses",
    title: "Frame losses by cause",
    partTitle: "cause",
    parts: [...topCauses.map((cause) => cause.replaceAll("-", " ")), ...(rest.length > 0 ? [OTHERS] : [])],
    range: COLOUR_RANGE.parts,
    valueTitle: "frames lost",
    unit: "",
    description: joinSentences(
      "Lost frames by cause. Where frames are retransmitted, a lost one need not mean a lost message.",
      rest.length > 0 ? `The ${count(rest.length)} rarest causes are combined.` : "",
    ),
  });
}
