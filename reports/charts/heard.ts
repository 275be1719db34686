/** Chart of which text events each protocol detected: one row per event, one mark per protocol. */
import type { RunResult } from "../../src/experiment/result.ts";
import type { RunTables } from "../../src/experiment/tables/description.ts";
import { count } from "../number.ts";
import { cut, printable } from "../text.ts";
import type { Chart } from "./chart.ts";
import { CHOSEN, colourOf, type Kinds, protocolsParam, specOf, tips } from "./parts.ts";
import { sentences } from "./prose.ts";
import { INK } from "./theme.ts";
import { rounded, type TimeUnit, timeUnitOf } from "./values.ts";

/** Limits on the events drawn and on the characters per text. */
const EVENTS_MAX = 30;
const TEXT_MAX = 120;
const STEP = 20;

interface HeardEvent {
  readonly node: string;
  readonly start: number | null;
  readonly text: string;
  /** Detection delay by protocol, s; NaN if missed. */
  readonly delays: Map<string, number>;
}

/** Charts the events missed by each protocol; `undefined` for numeric sensors or unlabelled texts. */
export function heardChart(result: RunResult, { heard }: RunTables): Chart | undefined {
  const time = timeUnitOf(result.durationS);
  const events = eventsIn(heard, time);
  if (events.length === 0) return undefined;
  const unheard = ({ delays }: HeardEvent) => [...delays.values()].filter(Number.isNaN).length;
  const shown = [...events].sort((a, b) => unheard(b) - unheard(a)).slice(0, EVENTS_MAX);
  const missed = events.filter((event) => unheard(event) > 0).length;
  return {
    id: "heard",
    title: "What was heard",
    description: sentences(
      "Events with the first text about each. ●: a text about it arrived in time, in whatever words; ×: none did with the protocol of that column.",
      missed === 0
        ? `All ${count(events.length)} events were heard of with every protocol.`
        : `${count(missed)} of ${count(events.length)} events stayed unheard with at least one protocol.`,
      shown.length < events.length ? `Drawn are ${count(shown.length)}, those that most protocols missed first.` : "",
    ),
    spec: heardSpec(result.protocols, shown, time),
    signals: { protocols: Object.keys(result.protocols) },
    isWide: true,
  };
}

function eventsIn(heard: RunTables["heard"], time: TimeUnit): readonly HeardEvent[] {
  const events = new Map<string, HeardEvent>();
  heard.node.forEach((node, row) => {
    const key = JSON.stringify([node, heard.startS[row]]);
    const start = rounded(heard.startS[row]! / time.seconds);
    const event = events.get(key) ?? { node, start, text: heard.text[row]!, delays: new Map<string, number>() };
    event.delays.set(heard.protocol[row]!, heard.delayS[row]!);
    events.set(key, event);
  });
  return [...events.values()];
}

function heardSpec(protocols: Kinds, events: readonly HeardEvent[], time: TimeUnit) {
  const names = Object.keys(protocols);
  const y = { field: "event", type: "ordinal", axis: null } as const;
  const labels = events.map(({ node, text }, event) => ({
    event,
    label: `${printable(node)}: ${cut(printable(text), TEXT_MAX)}`,
  }));
  const marks = events.flatMap(({ node, start, text, delays }, event) =>
    [...delays].map(([protocol, delay]) => ({
      ...{ event, protocol, node: printable(node), start, text: cut(printable(text), TEXT_MAX) },
      mark: Number.isNaN(delay) ? "×" : "●",
      delay: rounded(delay),
    })),
  );
  // Marks take the right part of the chart, labels the rest.
  const room = `min(width / 2, ${names.length * STEP})`;
  return specOf({
    title: "What was heard",
    height: { step: STEP },
    params: [protocolsParam(names)],
    layer: [
      {
        data: { values: labels },
        mark: { type: "text", align: "left", color: INK, fontSize: 11, limit: { expr: `width - ${room} - 10` } },
        encoding: { y, x: { value: 0 }, text: { field: "label", type: "nominal" } },
      },
      {
        data: { values: marks },
        transform: [CHOSEN],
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
              labelLimit: 150,
              title: null,
              ticks: false,
              domain: false,
            },
            scale: { domain: names, range: [{ expr: `width - ${room}` }, { expr: "width" }] },
          },
          text: { field: "mark", type: "nominal" },
          color: colourOf(protocols, null),
          tooltip: [
            ...tips({ protocol: "protocol", node: "node", text: "text" }),
            ...tips({ start: `begin, ${time.unit}`, delay: "heard after, s" }, "quantitative"),
          ],
        },
      },
    ],
  });
}
