/** Commercial cells and packs, from their data sheets. Curves are read from charts, to about 2 % of the capacity. */
import { type CellDataSheet, type Curve, defineCell, defineRechargeableCell, defineSaggingCell } from "./cell-model.ts";

const PHONE_KERNEL_SOURCE = "MotorolaMobilityLLC/kernel-mtk, include/mt-plat";
const PANASONIC_COIN = "Panasonic, Manganese Dioxide Lithium Coin Batteries: Individual Specifications";

/** Panasonic CR2032 at 15 kΩ (190 µA): the discharge curve at 20 °C, and the end points at −10, 20 and 60 °C. */
const COIN_BY_VOLTAGE: Curve = [
  [2, 1],
  [2.25, 0.993],
  [2.5, 0.966],
  [2.6, 0.942],
  [2.75, 0.852],
  [2.84, 0.765],
  [2.9, 0.63],
  [2.97, 0],
];
const COIN_BY_TEMPERATURE: Curve = [
  [-10, 0.964],
  [20, 1],
  [60, 1],
];

/** Energizer CR2032 data sheet, form 2032NA0618: pulses of 2 s at 21 °C, after every 25 of its 235 mAh. */
const COIN_OHMS_BY_DEPTH: Curve = [9.5, 9.5, 10.5, 11.7, 12.7, 13.8, 17.3, 22.6, 36.3, 182].map((ohms, i) => [
  (25 * i) / 235,
  ohms,
]);

/**
 * Panasonic's data sheet at −10 °C and 1 kΩ, which represents radio pulses as the load. Users of such nodes assume 50 to 60 %
 * (github.com/pvvx/ZigbeeTLc, issue 37). It also stands for a poor cell in a warm room: the worst brand gave half its rating
 * (TI E2E blog, Bluetooth low energy and coin cells III, 2010).
 */
const PULSED_COIN_SHARE = 0.54;

/** Lithium manganese dioxide coin cells differ only in size and share the same curves. */
function coinCell(name: string, capacityMah: number, source: string): CellDataSheet {
  return {
    summary: `${name}: a lithium coin cell of 3 V, ${capacityMah} mAh.`,
    source: `${source}. Resistance: Energizer CR2032 data sheet`,
    capacityMah,
    byTemperature: COIN_BY_TEMPERATURE,
    byVoltage: COIN_BY_VOLTAGE,
    leastShare: PULSED_COIN_SHARE,
    ohmsByDepth: COIN_OHMS_BY_DEPTH,
    selfDischarge: { value: "1.5 %", source: "Rayovac, of lithium manganese dioxide cells" },
    shelfLife: { value: "10 y", source: "Panasonic's CR series, as distributors list it" },
  };
}

const AA_ALKALINE: CellDataSheet = {
  summary: "Two alkaline AA cells in series: 3 V, 2850 mAh.",
  source:
    "Energizer E91 and LR6 data sheets, EBC-1102: voltage at 50 mA for an hour in eight; capacity at 25 mA from the L91's, form L91GL1222; by temperature at 25 mA as in github.com/ben-boozled/Primary_Battery_Runtime, after Energizer",
  capacityMah: 2850,
  byTemperature: [
    [-18, 0.23],
    [-10, 0.58],
    [0, 0.92],
    [10, 1],
    [55, 1],
  ],
  byVoltage: [
    [1.6, 1],
    [1.8, 0.956],
    [2, 0.888],
    [2.2, 0.8],
    [2.4, 0.665],
    [2.6, 0.38],
    [2.8, 0.124],
    [3, 0],
  ],
  pulse: { currentMa: 1000, source: "own choice: a camera's load, at which about a third of the capacity is left" },
  selfDischarge: { value: "2.5 %", source: "commonly given as 2 to 3 % a year at room temperature" },
  shelfLife: { value: "10 y", source: "Energizer LR6 data sheet: 10 years at 21 °C" },
};

const AA_LITHIUM: CellDataSheet = {
  summary: "Two lithium AA cells (Energizer L91) in series: 3 V, 3500 mAh, also in the cold.",
  source:
    "Energizer L91 data sheet, form L91GL1222: voltage at 10 mA, as with a radio that is on; capacity by temperature at 25 mA",
  capacityMah: 3500,
  byTemperature: [
    [-40, 0.97],
    [20, 1],
    [60, 1],
  ],
  byVoltage: [
    [1.6, 1],
    [2.4, 0.985],
    [2.6, 0.96],
    [2.7, 0.927],
    [2.8, 0.82],
    [2.9, 0.65],
    [3, 0.27],
    [3.04, 0],
  ],
  pulse: { currentMa: 4000, source: "unverified: the L91's rating for pulses of 2 s" },
  selfDischarge: { value: "0.7 %", source: "an earlier Energizer L91 data sheet: 90 % left after 15 years at 21 °C" },
  shelfLife: { value: "25 y", source: "Energizer L91 data sheet, form L91GL1222" },
};

/** Scales a two-cell pack to more cells in series: higher voltage, same capacity. */
function inSeries(pair: CellDataSheet, cells: 3 | 4, summary: string): CellDataSheet {
  const byVoltage = pair.byVoltage.map(([volts, share]) => [Number(((volts * cells) / 2).toFixed(2)), share] as const);
  return { ...pair, summary, byVoltage };
}

const LS14500: CellDataSheet = {
  summary: "Saft LS14500: a lithium thionyl chloride AA cell of 3.6 V, 2600 mAh, for small currents.",
  source:
    "Saft LS14500 data sheet: 2.6 Ah at 2 mA and 20 °C down to 2 V; flat for about 90 % of its charge (Hardwario, Battery Chemistry for IoT Lifetime, 2022)",
  capacityMah: 2600,
  byVoltage: [
    [2, 1],
    [3.5, 0.9],
    [3.6, 0],
  ],
  // Watteco's planning figure for such cells (support.watteco.com).
  leastShare: 0.85,
  pulse: { currentMa: 250, source: "unverified: Saft's rating for pulses of 0.1 s" },
  selfDischarge: { value: "1 %", source: "Saft's LS series: less than 1 % after a year at 20 °C" },
  shelfLife: {
    value: "10 y",
    source: "data sheet of EEMB's ER10450, of the same chemistry, 2015: 10 years at room temperature",
  },
};

const NCR18650B: CellDataSheet = {
  summary: "Panasonic NCR18650B: a lithium-ion cell of 3.6 V, 3350 mAh, rechargeable.",
  source:
    "Panasonic NCR18650B data sheet, version 13.11: voltage at 0.2C and 25 °C; by temperature at 1C, which is harder on it in the cold than a node is",
  capacityMah: 3350,
  byTemperature: [
    [-20, 0.67],
    [-10, 0.85],
    [0, 0.9],
    [20, 1],
    [40, 1],
  ],
  byVoltage: [
    [2.5, 1],
    [3, 0.965],
    [3.27, 0.88],
    [3.45, 0.735],
    [3.54, 0.59],
    [3.65, 0.44],
    [4, 0.09],
    [4.2, 0],
  ],
  pulse: { currentMa: 4875, source: "unverified: its continuous rating of 1.5C, for lack of one for pulses" },
  selfDischarge: {
    value: "30 %",
    source:
      "2 to 3 % a month (diracdelta.co.uk, Self Discharge): the upper end, as others give 1 to 2 % and 3 % more with a protection circuit (goodmorningeco.com, Li-ion battery natural discharge)",
  },
  shelfLife: { value: "10 y", source: "own choice: the data sheet gives cycles, not years" },
};

export const cells = {
  cr2032: defineSaggingCell(coinCell("CR2032", 225, PANASONIC_COIN)),
  cr2450: defineSaggingCell(
    coinCell("CR2450", 620, `${PANASONIC_COIN}; curves of the CR2032, whose chemistry it shares`),
  ),
  cr2477: defineSaggingCell(
    coinCell("CR2477", 1000, `${PANASONIC_COIN}; curves of the CR2032, whose chemistry it shares`),
  ),
  "2-aa-alkaline": defineCell(AA_ALKALINE),
  "3-aa-alkaline": defineCell(inSeries(AA_ALKALINE, 3, "Three alkaline AA cells in series: 4.5 V, 2850 mAh.")),
  "4-aa-alkaline": defineCell(inSeries(AA_ALKALINE, 4, "Four alkaline AA cells in series: 6 V, 2850 mAh.")),
  "2-aa-lithium": defineCell(AA_LITHIUM),
  "3-aa-lithium": defineCell(inSeries(AA_LITHIUM, 3, "Three lithium AA cells in series: 4.5 V, 3500 mAh.")),
  "4-aa-lithium": defineCell(inSeries(AA_LITHIUM, 4, "Four lithium AA cells in series: 6 V, 3500 mAh.")),
  ls14500: defineCell(LS14500),
  "li-ion-18650": defineRechargeableCell(NCR18650B),
  "lipo-500": defineRechargeableCell(pouchCell(500)),
  "lipo-1200": defineRechargeableCell(pouchCell(1200)),
  "lipo-2000": defineRechargeableCell(pouchCell(2000)),
};

/** A lithium polymer pouch cell, as used on maker boards; the sizes differ only in capacity. */
function pouchCell(capacityMah: number): CellDataSheet {
  return {
    summary: `LiPo of ${capacityMah} mAh: a lithium polymer pouch of 3.7 V, rechargeable.`,
    source:
      "charge down to 3 V, the protection cut-off: adafruit.com/product/1578; voltage and temperature from phone fuel-gauge tables " +
      `for such cells at a light load: ${PHONE_KERNEL_SOURCE}/mt6580 (mt_battery_meter_table.h, 25 °C) and /mt6735 (mt_battery_meter.h). ` +
      "At 0.2C one manufacturer guarantees only half at −10 °C: TCL PR-474446, 2014",
    capacityMah,
    byTemperature: [
      [-10, 0.79],
      [0, 0.85],
      [20, 1],
      [50, 1],
    ],
    byVoltage: [
      [3, 1],
      [3.42, 0.981],
      [3.6, 0.952],
      [3.65, 0.943],
      [3.69, 0.857],
      [3.75, 0.76],
      [3.78, 0.62],
      [3.8, 0.515],
      [3.87, 0.38],
      [3.95, 0.25],
      [4.1, 0.06],
      [4.17, 0],
    ],
    pulse: {
      currentMa: capacityMah,
      source:
        "1C, the highest discharge current of a 603450 pouch (Reefwing-Software/Embedded-AI, tables/lipo_603450_datasheet.md)",
    },
    selfDischarge: { value: "30 %", source: "as for the 18650 cell: 3 % a month" },
    shelfLife: { value: "10 y", source: "own choice: data sheets give cycles, not years" },
  };
}
