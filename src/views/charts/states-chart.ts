/** Chart of one node's signal and true state, with the sink's state and the node's messages under each protocol. */

import { duration, formatCountOf } from "../../../models/base/number-format.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import {
  chooseTimeUnit,
  groupRowIndices,
  joinSentences,
  roundSignificant,
} from "../../../reports/charts/chart-values.ts";
import { fittingLabel } from "../../../reports/charts/short-labels.ts";
import {
  drawnEntries,
  isAnySelected,
  protocolsParam,
  SELECTED_PROTOCOLS_FILTER,
  tooltipEntries,
  vegaLiteSpec,
  wrappingLegend,
} from "../../../reports/charts/spec-helpers.ts";
import { COLOUR_RANGE, INK, SOFT_INK } from "../../../reports/charts/theme.ts";
import { printable } from "../../../reports/terminal-text.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

const TITLE = "Signal, true state and the sink’s state";
/** Heights of a lane's label, a channel's envelope, a band of states and the marks of messages. */
const LABEL_PX = 20;
const CHANNEL_PX = 40;
const BAND_PX = 12;
const SEND_PX = 8;
const PROTOCOL_PX = LABEL_PX + BAND_PX + SEND_PX;
/** An excerpt may be a small part of a long run. */
const TIME_DIGITS = 9;

type ToAxis = (timeS: number) => number | null;

/** Charts the excerpt in the tables `signal`, `states` and `sends`; `undefined` for other sensors. */
export function statesChart(result: RunResult, tables: RunTables): Chart | undefined {
  const { signal } = tables;
  if (signal.node.length === 0) return undefined;
  const lengthS = signal.endS.at(-1)! - signal.startS[0];
  return {
    id: "states",
    title: TITLE,
    description: joinSentences(
      `${duration(lengthS)} of ${printable(signal.node[0])}: the range of its samples in each window (at most four channels), its true state, and the state that the sink holds with each protocol.`,
      "A tick below a band is a message sent. Blank: not labelled, or no estimate.",
    ),
    spec: statesSpec(Object.keys(result.protocols), tables, lengthS),
    signals: { protocols: Object.keys(result.protocols) },
    isWide: true,
  };
}

/** Each channel's envelope in pixels, scaled to its own lane. */
function channelLanes(signal: RunTables["signal"], at: ToAxis) {
  return [...groupRowIndices(signal.channel)].map(([channel, rows], lane) => {
    const least = Math.min(...rows.map((row) => signal.low[row]));
    const most = Math.max(...rows.map((row) => signal.high[row]));
    const top = lane * (LABEL_PX + CHANNEL_PX) + LABEL_PX;
    const toPx = (value: number) =>
      roundSignificant(top + CHANNEL_PX * (most > least ? (most - value) / (most - least) : 0.5));
    const padded = [...rows, rows.at(-1)!];
    return {
      label: `${printable(channel)}: ${roundSignificant(least, 3)} to ${roundSignificant(most, 3)}`,
      top,
      start: [...rows.map((row) => at(signal.startS[row])), at(signal.endS.at(-1)!)],
      low: padded.map((row) => toPx(signal.low[row])),
      high: padded.map((row) => toPx(signal.high[row])),
    };
  });
}

/** Merges steps into one span per state; an empty state leaves a gap. */
function stateSpans(steps: readonly (readonly [atS: number, state: string])[], endS: number, at: ToAxis) {
  const changes = steps.filter(([, state], i) => state !== steps[i - 1]?.[1]);
  return changes.flatMap(([atS, state], i) =>
    state === "" ? [] : [{ start: at(atS), end: at(changes[i + 1]?.[0] ?? endS), state: printable(state) }],
  );
}

function statesSpec(protocols: readonly string[], { signal, states, sends }: RunTables, lengthS: number) {
  const time = chooseTimeUnit(lengthS);
  const at: ToAxis = (timeS) => roundSignificant(timeS / time.seconds, TIME_DIGITS);
  const endS = signal.endS.at(-1)!;
  const channels = channelLanes(signal, at);
  const truthTop = channels.length * (LABEL_PX + CHANNEL_PX) + LABEL_PX;
  const truth = stateSpans(
    signal.state.map((state, row) => [signal.startS[row], state]),
    endS,
    at,
  );
  const heldRows = groupRowIndices(states.protocol);
  const sentRows = groupRowIndices(sends.protocol);
  const held = protocols.flatMap((protocol) => {
    const steps = (heldRows.get(protocol) ?? []).map((row) => [states.atS[row], states.state[row]] as const);
    return stateSpans(steps, endS, at).map((span) => ({ protocol, ...span }));
  });
  const lanes = protocols.map((protocol) => {
    const start = (sentRows.get(protocol) ?? []).map((row) => at(sends.atS[row]));
    return { protocol, label: `${protocol}: ${formatCountOf(start.length, "message")}`, start };
  });
  const names = [...new Set([...truth, ...held].map(({ state }) => state))].sort();
  const isDrawn = (name: string) =>
    truth.some(({ state }) => state === name)
      ? "true"
      : isAnySelected(held.flatMap(({ protocol, state }) => (state === name ? protocol : [])));

  // The selected protocols close ranks.
  const inLane = [
    SELECTED_PROTOCOLS_FILTER,
    { calculate: `${truthTop + BAND_PX + LABEL_PX} + ${PROTOCOL_PX} * indexof(protocols, datum.protocol)`, as: "top" },
  ];
  const below = (px: number, as: string) => ({ calculate: `datum.top + ${px}`, as });
  const y = (field: string) => ({ field, type: "quantitative", scale: null, axis: null });
  const x = {
    field: "start",
    type: "quantitative",
    title: `time, ${time.unit}`,
    scale: { domain: [at(signal.startS[0]), at(endS)], nice: false, zero: false },
    axis: { grid: false, format: "~r", tickCount: { expr: "max(2, floor(width / 80))" } },
  };
  const label = fittingLabel(
    [...channels, ...lanes].map(({ label }) => label),
    "datum.label",
    "width",
  );
  const labels = {
    mark: {
      type: "text",
      align: "left",
      baseline: "bottom",
      dy: -2,
      color: INK,
      fontSize: 11,
    },
    encoding: { x: { value: 0 }, y: y("top"), text: { value: { expr: label } } },
  };
  const bands = {
    mark: { type: "rect" },
    encoding: {
      ...{ x, x2: { field: "end" }, y: y("top"), y2: { field: "bottom" } },
      color: {
        ...{ field: "state", type: "nominal", scale: { domain: names, range: COLOUR_RANGE.protocols } },
        legend: wrappingLegend(names, drawnEntries(names.map((name) => [name, isDrawn(name)]))),
      },
      tooltip: [
        ...tooltipEntries({ state: "state" }),
        ...tooltipEntries({ start: `from, ${time.unit}`, end: `to, ${time.unit}` }, "quantitative"),
      ],
    },
  };
  return vegaLiteSpec({
    title: TITLE,
    height: truthTop + BAND_PX + protocols.length * PROTOCOL_PX + 4,
    params: [protocolsParam(protocols)],
    layer: [
      {
        data: { values: channels },
        transform: [{ flatten: ["start", "low", "high"] }],
        mark: { type: "area", interpolate: "step-after", color: SOFT_INK, stroke: SOFT_INK, strokeWidth: 0.7 },
        encoding: { x, y: y("low"), y2: { field: "high" }, detail: { field: "top", type: "nominal" } },
      },
      {
        data: { values: truth.map((span) => ({ ...span, top: truthTop })) },
        transform: [below(BAND_PX, "bottom")],
        ...bands,
      },
      { data: { values: held }, transform: [...inLane, below(BAND_PX, "bottom")], ...bands },
      {
        data: { values: lanes },
        transform: [...inLane, { flatten: ["start"] }, below(BAND_PX + 1, "from"), below(BAND_PX + SEND_PX - 1, "to")],
        mark: { type: "rule", color: INK },
        encoding: { x, y: y("from"), y2: { field: "to" } },
      },
      {
        data: {
          values: [...channels.map(({ label, top }) => ({ label, top })), { label: "true state", top: truthTop }],
        },
        ...labels,
      },
      { data: { values: lanes.map(({ protocol, label }) => ({ protocol, label })) }, transform: inLane, ...labels },
    ],
  });
}
