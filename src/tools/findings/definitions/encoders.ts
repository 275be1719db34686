/** Features, vectors or labels: a sweep for each signal, radio and training. */
import { summariseConclusion } from "../conclusion-summary.ts";
import type { Recording, StudyDefinition } from "../definition.ts";

/** The seeds of the trainings. */
const TRAININGS = [1, 2, 3] as const;

interface Signal extends Pick<StudyDefinition, "file" | "recording"> {
  /** The overrides that train its encoder with a seed; `undefined` if that encoder is shipped. */
  readonly train: (seed: number) => readonly string[] | undefined;
}

/** A public recording of labelled windows. */
export const recordedWindows = (name: string): Recording => ({
  variable: "RESONANCE_DATA",
  file: `windows/${name}.csv.gz`,
  setting: "sensor.file",
});

const trainingOf = (name: string, seed: number) => [
  `encoder.seed=${seed}`,
  `encoder.model=out/findings/models/${name}-${seed}.json`,
];

const BEARINGS: Signal = {
  file: "scenarios/findings/bearings.yaml",
  train: (seed) => (seed === 1 ? undefined : trainingOf("bearings", seed)),
};
const [HAPT, SKAB] = ["hapt", "skab"].map(
  (name): Signal => ({
    file: `src/tools/findings/scenarios/${name}.yaml`,
    recording: recordedWindows(name),
    train: (seed) => trainingOf(name, seed),
  }),
);
const TERNARY_SKAB: Signal = {
  ...SKAB,
  train: (seed) => ["encoder.weights=ternary", ...trainingOf("skab-ternary", seed)],
};

const LORA = ["radio={ kind: lora, preset: DR5, region: eu868 }", "nodes.board=rak4631", "battery=ls14500"];
/** The worst case of docs/models/energy.md. */
const AWAKE = ["nodes.awake=64 ms"];
const requireAccuracy = (percent: number) => `verdict.require[0]=accuracy >= ${percent} %`;

/** Adds 48 held-out machines to the 12, and keeps the encoder's 24 training machines. */
const heldOutMachines = Array.from({ length: 84 }, (_, i) => (i % 3 === 0 || i >= 36 ? `machine-${i + 1}` : [])).flat();
const MORE_MACHINES = ["sensor.machines=84", `sensor.heldOut=[${heldOutMachines.join(", ")}]`];

interface EncoderCase {
  readonly label: string;
  readonly signal: Signal;
  readonly set?: readonly string[];
  /** A variation of another case. It has only the first training, so no advice rests on it. */
  readonly isVariation?: true;
}

export const ENCODER_CASES = {
  bearings: { label: "Bearings, IEEE 802.15.4", signal: BEARINGS },
  "bearings-ble": {
    label: "Bearings, Bluetooth LE",
    signal: BEARINGS,
    // An advertisement has no room for 8-bit vectors.
    set: ["radio={ kind: ble }", "protocols.resonance.vector=trit5"],
  },
  "bearings-wifi": {
    label: "Bearings, ESP-NOW",
    signal: BEARINGS,
    set: ["radio={ kind: wifi, sleep: deep }", "nodes.board=esp32", "battery=li-ion-18650"],
  },
  "bearings-lora": { label: "Bearings, LoRa", signal: BEARINGS, set: LORA },
  hapt: { label: "HAPT activities", signal: HAPT },
  skab: { label: "SKAB pump", signal: SKAB },
  "bearings-machines": { label: "Bearings, 48 more machines", signal: BEARINGS, set: MORE_MACHINES, isVariation: true },
  "bearings-lora-accurate": {
    label: "Bearings, LoRa, an accuracy of 95 %",
    signal: BEARINGS,
    set: [...LORA, requireAccuracy(95)],
    isVariation: true,
  },
  "hapt-awake": { label: "HAPT, 64 ms awake per message", signal: HAPT, set: AWAKE, isVariation: true },
  "skab-awake": { label: "SKAB, 64 ms awake per message", signal: SKAB, set: AWAKE, isVariation: true },
  "skab-ternary": { label: "SKAB, ternary weights", signal: TERNARY_SKAB, isVariation: true },
} as const satisfies { readonly [name: string]: EncoderCase };

export type EncoderCaseName = keyof typeof ENCODER_CASES;

function defineStudy({ signal: { train, ...input }, set }: EncoderCase, seed: number) {
  return {
    ...input,
    training: train(seed),
    set,
    measure: (study, [model]) => ({
      ...summariseConclusion(study, ["lowestRecall"]),
      /** The number of seeds of the search; absent for a grid. */
      choosingSeeds: study.search?.choosingSeeds,
      /** The held-out accuracy without a filter, by what is sent; absent for the shipped encoder. */
      unfiltered:
        model && Object.fromEntries(Object.entries(model.scores).map(([sent, score]) => [sent, score?.accuracy])),
    }),
  } satisfies StudyDefinition;
}

const trainingsOf = ({ isVariation }: EncoderCase) => (isVariation ? TRAININGS.slice(0, 1) : TRAININGS);

/** A case's studies, in the order of their trainings. */
export const studiesOf = (name: EncoderCaseName) =>
  trainingsOf(ENCODER_CASES[name]).map((seed) => `${name}-${seed}` as const);

export const ENCODER_STUDIES = Object.fromEntries(
  Object.entries(ENCODER_CASES).flatMap(([name, encoderCase]) =>
    trainingsOf(encoderCase).map((seed) => [`${name}-${seed}`, defineStudy(encoderCase, seed)]),
  ),
) as { readonly [name in `${EncoderCaseName}-${(typeof TRAININGS)[number]}`]: ReturnType<typeof defineStudy> };
