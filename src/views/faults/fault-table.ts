/** Table of fault impact by fault and protocol, for pages and terminals. */

import { count, formatShare, formatTwoDigits } from "../../../models/base/number-format.ts";
import type { Table } from "../../../reports/answer/answer.ts";
import { foldedTable } from "../../../reports/answer/html.ts";
import { tableLines } from "../../../reports/answer/terminal-table.ts";
import { type Html, html } from "../../../reports/page/html.ts";
import { resolveTerminal } from "../../../reports/terminal-text.ts";
import type { FaultImpact, FaultImpactReport, FaultName } from "../../run/result/fault-impact.ts";
import {
  describeFault,
  FAULTS,
  faultCaveats,
  faultNotes,
  formatRecoveryTime,
  networkNotes,
  relaySentences,
} from "./fault-text.ts";

/** A cell is `undefined` if unknown. */
type FaultColumn = readonly [title: string, cell: (impact: FaultImpact, name: FaultName) => string | undefined];

const COLUMNS: readonly FaultColumn[] = [
  ["occurrences", ({ strikes }) => count(strikes)],
  ["missed alarms", ({ missed }) => formatCount(missed)],
  ["alarms late", ({ late }) => formatCount(late)],
  ["recovery time", (impact) => formatRecoveryTime(impact) ?? formatCount(impact.unheard, " not heard")],
  ["lifetime lost", formatLifetimeCost],
  ["worst seed", formatWorstSeed],
];

/** Builds the table, without rows that were not simulated and columns that are wholly unknown. Unless `isFull`, its only notes are caveats. */
export function buildFaultTable(report: FaultImpactReport, { isFull = true } = {}): Table {
  const reports = [report, ...(report.others ?? [])];
  const simulated = reports.flatMap((report) =>
    FAULTS.flatMap((name) => {
      const heading = `If ${describeFault(name, report)}${report.factors === undefined ? "" : `, with ${report.factors}`}`;
      return report.protocols.flatMap(({ label, harms }) =>
        harms[name] ? [{ name, heading, label, impact: harms[name] }] : [],
      );
    }),
  );
  const columns = COLUMNS.filter(([, cell]) => simulated.some(({ impact, name }) => cell(impact, name) !== undefined));
  return {
    id: "faults",
    caption: "",
    columns: columns.map(([title]) => ({ title, unit: "" })),
    groups: [...Map.groupBy(simulated, ({ heading }) => heading)].map(([heading, rows]) => ({
      heading,
      rows: rows.map(({ name, label, impact }) => ({
        label,
        cells: columns.map(([, cell]) => cell(impact, name) ?? "not known"),
      })),
    })),
    // Without rows, the notes are all that there is to say.
    notes: isFull || simulated.length === 0 ? [...networkNotes(report), ...faultNotes(report)] : faultCaveats(report),
  };
}

function formatCount(number: number | undefined, suffix = ""): string | undefined {
  return number === undefined ? undefined : `${count(number)}${suffix}`;
}

/** Battery life lost per occurrence: "2 h". A dead relay never recovers, so it has none. */
function formatLifetimeCost({ energyS }: FaultImpact, name: FaultName): string | undefined {
  if (name === "relay") return "–";
  return energyS === undefined ? undefined : formatLostTime(energyS);
}

/** "2 h lost" for a fault that ends; "lasts 7 of 1,800 d, PDR 96 %" without the relay. */
function formatWorstSeed({ worstLifetimeLostS, worstLifetimeDays: days, worstPdr }: FaultImpact): string | undefined {
  if (worstLifetimeLostS !== undefined) return `${formatLostTime(worstLifetimeLostS)} lost`;
  const parts = [
    ...(days ? [`lasts ${formatTwoDigits(days.faulted)} of ${formatTwoDigits(days.undisturbed)} d`] : []),
    ...(worstPdr ? [`PDR ${formatShare(worstPdr.faulted)}`] : []),
  ];
  return parts.join(", ") || undefined;
}

/** In one unit, since seeds diverge after a fault and further digits are noise: "35 min", "2.5 d". */
function formatLostTime(lostS: number): string {
  const minutes = Math.round(lostS / 60);
  if (minutes <= 0) return "< 1 min";
  if (minutes < 60) return `${minutes} min`;
  const hours = minutes / 60;
  return Math.round(hours) < 24 ? `${formatTwoDigits(hours)} h` : `${formatTwoDigits(hours / 24)} d`;
}

/** Renders the table for terminals, after a blank line; "" without a report. */
export function renderFaultTable(report: FaultImpactReport | undefined, { isFull = true } = {}): string {
  if (report === undefined) return "";
  const { width, style } = resolveTerminal({});
  return `\n${tableLines(buildFaultTable(report, { isFull }), width, style).join("\n")}\n`;
}

/** Renders the table folded, for a page; empty if there are no results. */
export function faultsSection(report: FaultImpactReport | undefined): Html {
  if (report === undefined) return html``;
  const table = buildFaultTable(report);
  if (table.groups.length === 0 && relaySentences(report).length === 0) return html``;
  return foldedTable({ ...table, caption: "Impact of faults" });
}
