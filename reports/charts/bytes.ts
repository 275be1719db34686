/** Stacked-bar charts: bytes on air by layer, energy by hardware state and lost frames by cause. */
import type { ByLayer, RunResult } from "../../src/experiment/result.ts";
import type { Chart } from "./chart.ts";
import { joinSentences } from "./prose.ts";
import { stackedBarChart } from "./stacked-bars.ts";
import { COLOUR_RANGE } from "./theme.ts";
import { orZero } from "./values.ts";

const LAYERS: readonly (readonly [keyof ByLayer, string])[] = [
  ["application", "messages"],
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
    title: "What the bytes are for",
    partTitle: "layer",
    parts: layers.map(([, name]) => name),
    range: COLOUR_RANGE.parts,
    valueTitle: "bytes on air",
    unit: "B",
    description: joinSentences(
      "What the bytes on the air are for: only the first part of a bar is what nodes have to say.",
      layers.some(([layer]) => layer === "repetitions")
        ? "Repetitions are copies by which sleeping neighbours are reached."
        : "",
    ),
  });
}
