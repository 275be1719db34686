/** Where the energy went. */
import type { EnergyByState, RunResult } from "../../src/experiment/result.ts";
import type { Chart } from "./chart.ts";
import { joinSentences } from "./prose.ts";
import { stackedBarChart } from "./stacked-bars.ts";
import { COLOUR_RANGE } from "./theme.ts";
import { orZero } from "./values.ts";

/** Traffic-dependent states come first; idle listening and peripherals last. */
const STATES: readonly (readonly [keyof EnergyByState, string])[] = [
  ["sleep", "sleep"],
  ["cpu", "processor"],
  ["transmit", "transmit"],
  ["receive", "receive"],
  ["idleListening", "idle listening"],
  ["parts", "sensors and other parts"],
];

/** Charts energy by hardware state, one bar per protocol. */
export function energyChart(result: RunResult): Chart | undefined {
  const hasParts = Object.values(result.protocols).some(({ metrics }) => orZero(metrics.energyByStateJ.parts) > 0);
  const states = STATES.filter(([state]) => state !== "parts" || hasParts);
  const bars = Object.entries(result.protocols).map(([protocol, { metrics }]) => ({
    protocol,
    values: states.map(([state]) => orZero(metrics.energyByStateJ[state])),
  }));
  if (bars.every(({ values }) => values.every((value) => value === 0))) return undefined;
  return stackedBarChart(bars, {
    id: "energy",
    title: "Where the energy goes",
    partTitle: "state",
    parts: states.map(([, name]) => name),
    range: COLOUR_RANGE.states,
    valueTitle: "energy of all battery-powered nodes",
    unit: "J",
    description: joinSentences(
      "Where the batteries' energy goes. The grey part of a bar is listening while nobody sends: what nodes say hardly changes it, how often they listen does.",
      hasParts ? "No protocol changes what sensors and other parts take." : "",
    ),
  });
}
