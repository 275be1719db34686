/** Table of fault impact by fault and protocol, and its terminal rendering. */

import { count, duration } from "../../../reports/number-format.ts";
import { alignedLines, printable, proseLines } from "../../../reports/terminal-text.ts";
import type { FaultName } from "../../run/common-faults/common-faults.ts";
import type { FaultImpact, FaultImpactReport } from "../../run/common-faults/fault-impact.ts";
import { describeFault, FAULTS, faultNotes, formatRecoveryTime, relaySentences } from "./fault-text.ts";

const UNKNOWN = "not known";

interface Column {
  readonly title: string;
  /** `undefined` if unknown. */
  readonly cell: (harm: FaultImpact, name: FaultName) => string | undefined;
}

const COLUMNS: readonly Column[] = [
  { title: "tried", cell: ({ strikes }) => `${count(strikes)} ×` },
  { title: "alarms missed", cell: ({ missed }) => formatCount(missed) },
  { title: "late", cell: ({ late }) => formatCount(late) },
  { title: "all heard again within", cell: (harm) => formatRecoveryTime(harm) ?? formatUnrecovered(harm) },
  { title: "takes battery life of", cell: formatLifetimeCost },
];

export interface FaultTable {
  /** Only columns with at least one known value. */
  readonly titles: readonly string[];
  /** One per simulated combination of fault and protocol. */
  readonly rows: readonly FaultRow[];
}

export interface FaultRow {
  readonly fault: string;
  readonly protocol: string;
  /** Parallel to `titles`. */
  readonly cells: readonly string[];
}

export function buildFaultTable({ protocols, gateways }: FaultImpactReport): FaultTable {
  const tried = FAULTS.flatMap((name) =>
    protocols.flatMap(({ label, harms }) => {
      const harm = harms[name];
      return harm === undefined ? [] : [{ name, label, harm }];
    }),
  );
  const columns = COLUMNS.filter(({ cell }) => tried.some(({ harm, name }) => cell(harm, name) !== undefined));
  return {
    titles: columns.map(({ title }) => title),
    rows: tried.map(({ name, label, harm }) => ({
      fault: describeFault(name, { gateways }),
      protocol: label,
      cells: columns.map(({ cell }) => cell(harm, name) ?? UNKNOWN),
    })),
  };
}

function formatCount(number: number | undefined): string | undefined {
  return number === undefined ? undefined : count(number);
}

function formatUnrecovered({ unheard }: FaultImpact): string | undefined {
  return unheard === undefined ? undefined : `${count(unheard)} not heard`;
}

/** Battery life lost per occurrence: "2 h". A dead relay never recovers, so it has none. */
function formatLifetimeCost({ energyS }: FaultImpact, name: FaultName): string | undefined {
  if (name === "relay") return "–";
  if (energyS === undefined) return undefined;
  const minutes = Math.round(energyS / 60);
  return minutes <= 0 ? "less than 1 min" : duration(minutes * 60);
}

/** Renders the tables for terminals, after a blank line; "" if no fault was simulated. */
export function renderFaultTable(report: FaultImpactReport | undefined): string {
  if (report === undefined) return "";
  const { titles, rows } = buildFaultTable(report);
  const faults = [...new Set(rows.map(({ fault }) => fault))];
  const tables = faults.flatMap((fault) => {
    const own = rows.filter((row) => row.fault === fault);
    const cells = [["", ...titles], ...own.map((row) => [row.protocol, ...row.cells])].map((row) => row.map(printable));
    return [`If ${fault}:`, ...alignedLines(cells).map((line) => `  ${line}`.trimEnd())];
  });
  const sentences = [...relaySentences(report), ...faultNotes(report)];
  const lines = [...tables, ...sentences.flatMap((sentence) => proseLines(sentence))];
  return `\n${lines.join("\n")}\n`;
}
