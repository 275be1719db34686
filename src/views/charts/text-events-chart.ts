/** Chart of which text events each protocol detected: one row per event, one mark per protocol. */

import { count } from "../../../models/base/number-format.ts";
import type { Chart } from "../../../reports/charts/chart.ts";
import {
  chooseTimeUnit,
  joinSentences,
  roundSignificant,
  type TimeUnit,
} from "../../../reports/charts/chart-values.ts";
import { fittingLabel } from "../../../reports/charts/short-labels.ts";
import {
  type ProtocolStyles,
  protocolColourEncoding,
  protocolsParam,
  SELECTED_PROTOCOLS_FILTER,
  tooltipEntries,
  vegaLiteSpec,
} from "../../../reports/charts/spec-helpers.ts";
import { INK } from "../../../reports/charts/theme.ts";
import { printable, truncate } from "../../../reports/terminal-text.ts";
import type { RunResult } from "../../run/result/result.ts";
import type { RunTables } from "../../run/tables/table-schemas.ts";

/** Limits on the events drawn and on the characters per text. */
const EVENTS_MAX = 30;
const TEXT_MAX = 120;
const ROW_PX = 20;

interface TextEvent {
  readonly node: string;
  readonly start: number | null;
  readonly text: string;
  /** Detection delay by protocol, s; NaN if missed. */
  readonly delays: Map<string, number>;
}

/** Charts the events missed by each protocol; `undefined` for numeric sensors or unlabelled texts. */
export function textEventsChart(result: RunResult, { heard }: RunTables): Chart | undefined {
  const time = chooseTimeUnit(result.durationS);
  const events = collectEvents(heard, time);
  if (events.length === 0) return undefined;
  const missCount = ({ delays }: TextEvent) => [...delays.values()].filter(Number.isNaN).length;
  const shown = [...events].sort((a, b) => missCount(b) - missCount(a)).slice(0, EVENTS_MAX);
  const missed = events.filter((event) => missCount(event) > 0).length;
  return {
    id: "heard",
    title: "Detected events",
    description: joinSentences(
      "Events, each with its first text. ●: a text about it arrived in time, in any wording; ×: with that column's protocol, none did, or it was misread.",
      missed === 0
        ? `All ${count(events.length)} events were detected with every protocol.`
        : `${count(missed)} of ${count(events.length)} events were missed with at least one protocol.`,
      shown.length < events.length ? `Showing ${count(shown.length)}, sorted by how many protocols missed them.` : "",
    ),
    spec: textEventsSpec(result.protocols, shown, time),
    signals: { protocols: Object.keys(result.protocols) },
    isWide: true,
  };
}

function collectEvents(heard: RunTables["heard"], time: TimeUnit): readonly TextEvent[] {
  const events = new Map<string, TextEvent>();
  heard.node.forEach((node, row) => {
    const key = JSON.stringify([node, heard.startS[row]]);
    const start = roundSignificant(heard.startS[row] / time.seconds);
    const event = events.get(key) ?? { node, start, text: heard.text[row], delays: new Map<string, number>() };
    event.delays.set(heard.protocol[row], heard.delayS[row]);
    events.set(key, event);
  });
  return [...events.values()];
}

function textEventsSpec(protocols: ProtocolStyles, events: readonly TextEvent[], time: TimeUnit) {
  const names = Object.keys(protocols);
  const y = { field: "event", type: "ordinal", axis: null } as const;
  const labels = events.map(({ node, text }, event) => ({
    event,
    label: `${printable(node)}: ${truncate(printable(text), TEXT_MAX)}`,
  }));
  const marks = events.flatMap(({ node, start, text, delays }, event) =>
    [...delays].map(([protocol, delay]) => ({
      ...{ event, protocol, node: printable(node), start, text: truncate(printable(text), TEXT_MAX) },
      mark: Number.isNaN(delay) ? "×" : "●",
      delay: roundSignificant(delay),
    })),
  );
  // Marks take the right part of the chart, labels the rest.
  const room = `min(width / 2, ${names.length * ROW_PX})`;
  return vegaLiteSpec({
    title: "Detected events",
    height: { step: ROW_PX },
    params: [protocolsParam(names)],
    layer: [
      {
        data: { values: labels },
        mark: { type: "text", align: "left", color: INK, fontSize: 11, limit: { expr: `width - ${room} - 10` } },
        encoding: { y, x: { value: 0 }, text: { field: "label", type: "nominal" } },
      },
      {
        data: { values: marks },
        transform: [SELECTED_PROTOCOLS_FILTER],
        mark: { type: "text", fontSize: 14, fontWeight: "bold" },
        encoding: {
          y,
          x: {
            field: "protocol",
            type: "nominal",
            // Columns are labelled, since several protocols may share a colour.
            axis: {
              orient: "top",
              labelAngle: 40,
              labelOverlap: false,
              labelAlign: "right",
              labelExpr: fittingLabel(names, "datum.label", "150"),
              labelLimit: 0,
              title: null,
              ticks: false,
              domain: false,
            },
            scale: { domain: names, range: [{ expr: `width - ${room}` }, { expr: "width" }] },
          },
          text: { field: "mark", type: "nominal" },
          color: protocolColourEncoding(protocols),
          tooltip: [
            ...tooltipEntries({ protocol: "protocol", node: "node", text: "text" }),
            ...tooltipEntries({ start: `start, ${time.unit}`, delay: "detected after, s" }, "quantitative"),
          ],
        },
      },
      // A line under each row leads the eye from its text to its marks.
      {
        data: { values: labels.map(({ event }) => ({ event })) },
        mark: { type: "rule", color: INK, opacity: 0.15, yOffset: ROW_PX / 2, aria: false },
        encoding: { y, x: { value: 0 }, x2: { value: "width" } },
      },
    ],
  });
}
