/** Battery lifetimes under varying loads. */

import { S_PER_MIN } from "../../../../models/base/units.ts";
import { type BatteryModel, createFullState, type Load } from "../../../../models/battery/battery.ts";
import { createKibam } from "../../../../models/battery/kibam.ts";
import type { PublishedModel, PublishedRow } from "../published.ts";

const minutes = (currentMa: number, count: number): Load => ({
  currentA: currentMa / 1000,
  durationS: S_PER_MIN * count,
});

/** Minutes until a battery is empty under a repeating sequence of loads. */
function lifeMin(battery: BatteryModel, loads: readonly Load[]): number {
  const state = createFullState(battery);
  for (let elapsedS = 0, i = 0; ; i++) {
    const load = loads[i % loads.length];
    const leftS = battery.secondsToEmpty(state, 0, load.currentA);
    if (leftS <= load.durationS) return (elapsedS + leftS) / S_PER_MIN;
    battery.draw(state, 0, load);
    elapsedS += load.durationS;
  }
}

/**
 * c and k' of the lithium-ion cell of the Itsy pocket computer, in the wells' own units (M. Jongerden, B. Haverkort, H. Bohnenkamp,
 * J.-P. Katoen, Maximizing system lifetime by battery scheduling, DSN 2009).
 */
const itsyCell = (capacityMaMin: number) =>
  createKibam({
    capacityC: (capacityMaMin * S_PER_MIN) / 1000,
    availableFraction: 0.166,
    recoveryPerS: 0.122 / S_PER_MIN,
  });

const RAO =
  "V. Rao, G. Singhal, A. Kumar, N. Navet, Battery model for embedded systems, VLSI Design 2005, measured lifetimes; also in L. Cloth, M. Jongerden, B. Haverkort, DSN 2007, table 1";
/** The cell of {@link RAO} by Cloth et al.: 7200 A s, c = 0.625, k = 4.5e-5/s, hence k' = k / (c (1 − c)). */
const raoCell = () =>
  createKibam({ capacityC: 7200, availableFraction: 0.625, recoveryPerS: 4.5e-5 / (0.625 * 0.375) });
const squareWave = (periodS: number): readonly Load[] => [
  { currentA: 0.96, durationS: periodS / 2 },
  { currentA: 0, durationS: periodS / 2 },
];

const measured: readonly PublishedRow[] = [
  {
    row: "960 mA without a break",
    published: "90",
    unit: "min",
    source: RAO,
    kind: "fitted",
    ours: () => lifeMin(raoCell(), [minutes(960, 1)]),
  },
  ...(
    [
      ["960 mA half of the time, 1 Hz", 1, "193"],
      ["960 mA half of the time, 0.2 Hz", 5, "230"],
    ] as const
  ).map(([row, periodS, published]) => ({
    row,
    published,
    unit: "min",
    source: RAO,
    kind: "measured" as const,
    ours: () => lifeMin(raoCell(), squareWave(periodS)),
    reason: "the two wells do not see how long a rest is where rests are far shorter than their time constant",
  })),
];

const DUALFOIL =
  "D. Rakhmatov, S. Vrudhula, D. Wallach, Battery lifetime prediction for energy-aware computing, ISLPED 2002, electrochemical simulation (DUALFOIL); loads and lifetimes as in ns-3, rv-battery-model-test.cc";
/** α of {@link DUALFOIL}'s cell, mA·min. */
const DUALFOIL_CAPACITY_MA_MIN = 40_027;

/** Load profiles as [mA, start minute], with the published lifetime. C14, C18 and C19 are omitted: the sources disagree on their times. */
const PROFILES: readonly (readonly [string, readonly (readonly [mA: number, fromMin: number])[], string])[] = [
  ["C1: 628 mA, a rest of 6.5 min", pause(628, 19.5, 26), "36.2"],
  ["C2: 494.7 mA, a rest of 10.3 min", pause(494.7, 31, 41.3), "55.8"],
  ["C3: 425.6 mA, a rest of 13.6 min", pause(425.6, 41, 54.6), "71.8"],
  ["C4: 292.3 mA, a rest of 24.9 min", pause(292.3, 74.6, 99.5), "124.9"],
  ["C5: 222.7 mA, a rest of 35.2 min", pause(222.7, 105.7, 140.9), "176.7"],
  ["C6: as C1, a longer rest", pause(628, 19.5, 29.9), "41.0"],
  ["C7: as C1, a shorter rest", pause(628, 19.5, 22.1), "30.8"],
  ["C8: as C1, a later rest", pause(628, 23.4, 29.9), "37.4"],
  ["C9: as C1, an earlier rest", pause(628, 15.6, 22.1), "35.2"],
  [
    "C10: eight loads, heavy ones first",
    [
      [300, 0],
      [628, 0.5],
      [494.7, 5.5],
      [252.3, 10.5],
      [234.1, 35.5],
      [137.9, 60.5],
      [113.9, 85.5],
      [265.6, 110.5],
    ],
    "132.6",
  ],
  [
    "C11: eight loads, heavy ones last",
    [
      [300, 0],
      [113.9, 0.5],
      [137.9, 25.5],
      [234.1, 50.5],
      [252.3, 75.5],
      [494.7, 100.5],
      [628, 105.5],
      [265.6, 110.5],
    ],
    "107.4",
  ],
  [
    "C12: as C11, a rest before the heaviest",
    [
      ...([
        [300, 0],
        [113.9, 0.5],
        [137.9, 25.5],
        [234.1, 50.5],
        [252.3, 75.5],
        [494.7, 100.5],
      ] as const),
      ...([
        [0, 105.5],
        [300, 130.5],
        [628, 131],
        [265.6, 136],
      ] as const),
    ],
    "155.4",
  ],
  [
    "C15: five loads, falling",
    [
      [222.7, 0],
      [204.5, 50],
      [108.3, 100],
      [84.3, 150],
      [222.7, 200],
    ],
    "209.2",
  ],
  [
    "C16: four loads, rising",
    [
      [84.3, 0],
      [108.3, 50],
      [204.5, 100],
      [222.7, 150],
    ],
    "200.7",
  ],
  [
    "C17: as C16, a rest before the last",
    [
      [84.3, 0],
      [108.3, 50],
      [204.5, 100],
      [0, 150],
      [222.7, 200],
    ],
    "251.2",
  ],
  ["C20: 494.7 and 628 mA in turn", each(1, 100, (i) => [494.7, 628][i % 2]), "33.2"],
  ["C21: 494.7, 628 and 57.6 mA in turn", each(1, 150, (i) => [494.7, 628, 57.6][i % 3]), "55.9"],
  ["C22: 5 mA more each minute", each(1, 150, (i) => 5 + 5 * i), "94.5"],
];

function pause(currentMa: number, fromMin: number, toMin: number): [number, number][] {
  return [
    [currentMa, 0],
    [0, fromMin],
    [currentMa, toMin],
  ];
}

function each(stepMin: number, steps: number, currentMa: (step: number) => number): [number, number][] {
  return Array.from({ length: steps }, (_, step) => [currentMa(step), step * stepMin]);
}

/** The last load continues until the battery is empty. */
const loadsOf = (profile: readonly (readonly [number, number])[]) =>
  profile.map(([mA, fromMin], i) => minutes(mA, (profile[i + 1]?.[1] ?? Number.POSITIVE_INFINITY) - fromMin));

const simulatedCell: readonly PublishedRow[] = PROFILES.map(([row, profile, published]) => ({
  row,
  published,
  unit: "min",
  source: DUALFOIL,
  kind: "measured",
  ours: () => lifeMin(itsyCell(DUALFOIL_CAPACITY_MA_MIN), loadsOf(profile)),
}));

export const batteries: PublishedModel = {
  name: "batteries",
  title: "Batteries: lifetimes under loads that change",
  about:
    "The kinetic battery model. Its lifetimes beside those measured on a real cell, and those of a simulation of the cell's chemistry (C1 to C22), which this model should follow although it has only two wells.",
  rows: [...measured, ...simulatedCell],
};
