/** Self-discharge and shelf life: settings of every battery model. */
import { describe, type Values } from "../../sim/base/parameters.ts";

const S_PER_DAY = 86_400;
const S_PER_YEAR = 365 * S_PER_DAY;

/** Self-discharge and shelf life of a battery. */
export interface Ageing {
  /** Self-discharge as an equivalent current. */
  readonly leakA: number;
  /** Upper limit of any projected lifetime. */
  readonly shelfLifeS: number;
}

export const NO_AGEING: Ageing = { leakA: 0, shelfLifeS: Number.POSITIVE_INFINITY };

/** A default value with its source. */
export interface SourcedValue {
  readonly value: string;
  readonly source: string;
}

/** Declares the self-discharge and shelf-life settings with a cell's defaults. */
export function describeAgeing(selfDischarge: SourcedValue, shelfLife: SourcedValue) {
  return describe({
    selfDischarge: {
      type: "quantity",
      dimension: "fraction",
      default: selfDischarge.value,
      minimum: 0,
      doc: "Share of its full charge that a battery loses by itself in a year.",
      source: selfDischarge.source,
    },
    shelfLife: {
      type: "quantity",
      dimension: "age",
      default: shelfLife.value,
      exclusiveMinimum: 0,
      doc: "Shelf life stated by the maker: no projected life exceeds it.",
      source: shelfLife.source,
    },
  });
}

/** Ageing settings of a generic battery, specified only by its capacity. */
export const ageingSettings = describeAgeing(
  {
    value: "1 %",
    source:
      "lithium thionyl chloride cells: at most 1 % (data sheets of EEMB's ER10450, 2015, and of Maxell's ER series); lithium manganese dioxide cells lose 1.5 % (Rayovac)",
  },
  {
    value: "10 y",
    source: "data sheet of EEMB's ER10450, 2015: 10 years at room temperature; alkaline cells have less",
  },
);

/** Converts ageing settings to a leakage current and shelf life. */
export function computeAgeing(capacityC: number, { selfDischarge, shelfLife }: Values<typeof ageingSettings>): Ageing {
  return { leakA: (selfDischarge * capacityC) / S_PER_YEAR, shelfLifeS: shelfLife * S_PER_DAY };
}
