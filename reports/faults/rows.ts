/** What happens if something breaks, as a table: a row for each fault and protocol. */
import type { FaultName } from "../../src/experiment/common-faults/faults.ts";
import type { FaultImpactReport, FaultImpact } from "../../src/experiment/common-faults/told.ts";
import { count, duration } from "../number.ts";
import { FAULTS, describeFault, formatRecoveryTime } from "./words.ts";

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
