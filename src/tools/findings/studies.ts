/** The sweeps behind docs/findings.md, and the values and figure that each contributes. Cheap ones come first. */
import type { TopLevelSpec } from "vega-lite";
import { curveSpec } from "../../../reports/figure/vega-specs.ts";
import { buildCurvePlot, curveFigure } from "../../features/plot/curve-plot.ts";
import { buildOutput } from "../../features/plot/index.ts";
import type { TrainedFile } from "../../features/train/index.ts";
import { compareAt } from "../../study/matched-comparison.ts";
import { axisCombinations } from "../../study/series.ts";
import type { Arm, Study } from "../../study/study.ts";
import { compareCurves, compareFixed, findArm, LIFETIME, meanOf, ratioOf } from "./contest.ts";
import type { Questions, Studies } from "./definition.ts";
import { ENCODER_QUESTIONS, ENCODER_STUDIES } from "./definitions/encoders.ts";
import { MESH_QUESTIONS, MESH_STUDIES } from "./definitions/mesh.ts";
import { STATIC_QUESTIONS, STATIC_STUDIES } from "./definitions/static.ts";

export const QUESTIONS: Questions = { ...ENCODER_QUESTIONS, ...MESH_QUESTIONS, ...STATIC_QUESTIONS };

/** Every combination of the values of some swept settings, in the order of the sweep. */
const cellsOf = ({ axes }: Study, ...paths: string[]) =>
  axisCombinations(axes.filter((axis) => paths.some((path) => axis.paths.includes(path))));

/** The figure of `report --metric lifetime --by`. @param titles replace those of the panels */
function lifetimeCurves(study: Study, by: string, titles?: readonly string[]): TopLevelSpec {
  const figure = curveFigure(buildCurvePlot(study, LIFETIME, by));
  const panels = titles ?? figure.panels;
  const marks = figure.marks.map((mark) => ({ ...mark, panel: panels[figure.panels.indexOf(mark.panel)] }));
  return curveSpec({ ...figure, panels, marks });
}

/** Vectors against features and labels on a recording, and each encoder's held-out accuracy without a filter. */
const measureRecording = (accuracy: number) => (study: Study, models: readonly TrainedFile[]) => {
  const at = { metric: "accuracy", value: accuracy };
  const matched = compareAt(study, at).study;
  const heldOut = (score: { readonly accuracy: number | null }) => {
    if (score.accuracy === null) throw new Error("An encoder was trained without held-out windows.");
    return score.accuracy;
  };
  return {
    features: compareCurves(study, at, "features"),
    labels: compareCurves(study, at, "label-on-change"),
    messageRatio: ratioOf(findArm(matched, "resonance"), findArm(matched, "features"), "transmissions"),
    encoders: models.map(({ settings: { weights }, scores: { label, vector, features, channels } }) => ({
      weights,
      label: heldOut(label),
      vector: heldOut(vector),
      features: heldOut(features),
      samples: heldOut(channels),
    })),
  };
};

const forwardsPerMessage = (arm: Arm) => meanOf(arm, "forwards").mean / meanOf(arm, "transmissions").mean;

export const STUDIES = {
  "factory-hall": {
    file: "scenarios/factory-hall.yaml",
    flags: { only: ["mqtt-compact", "mqtt-deadband-compact", "mqtt-sn", "resonance", "resonance-tree"], seeds: 5 },
    measure(study) {
      const [tree, periodic] = ["resonance-tree", "mqtt-compact"].map((name) => findArm(study, name));
      return {
        mqtt: compareFixed(study, "resonance-tree", "mqtt-deadband-compact"),
        mqttSn: compareFixed(study, "resonance-tree", "mqtt-sn"),
        periodicRatio: ratioOf(tree, periodic),
        periodicError: meanOf(periodic, "nrmse"),
        filteredError: meanOf(tree, "nrmse"),
      };
    },
  },
  "server-failure": {
    file: "scenarios/studies/server-failure.yaml",
    measure(study) {
      const [, failure, partition] = cellsOf(study, "faults").map((cell) => ({
        mqttPdr: meanOf(findArm(study, "mqtt-deadband", cell), "deliveryRatio"),
        resonancePdr: meanOf(findArm(study, "resonance", cell), "deliveryRatio"),
      }));
      return { failure, partition };
    },
  },
  "bearing-radios": {
    file: "scenarios/studies/bearing-radios.yaml",
    figure: (study) => lifetimeCurves(study, "accuracy", ["IEEE 802.15.4", "Bluetooth LE", "Wi-Fi", "LoRa"]),
    measure(study) {
      const at = { metric: "accuracy", value: 0.9 };
      const [ieee802154, ble, wifi, lora] = cellsOf(study, "radio").map((cell) => ({
        features: compareCurves(study, at, "features", cell),
        labels: compareCurves(study, at, "label-on-change", cell),
      }));
      const bestAccuracy = (name: string) =>
        study.arms
          .flatMap((arm) => (arm.protocol === name ? meanOf(arm, "accuracy") : []))
          .sort((a, b) => b.mean - a.mean)[0];
      return {
        radios: { ieee802154, ble, wifi, lora },
        bestFeatures: bestAccuracy("features"),
        bestVectors: bestAccuracy("resonance"),
      };
    },
  },
  anchors: {
    file: "scenarios/studies/anchors.yaml",
    figure: (study) => buildOutput(study, { metric: "accuracy", facets: [] }).figure!().spec,
    measure(study) {
      const accuracyWith = (name: string, anchors: number) => ({
        anchors,
        accuracy: meanOf(findArm(study, name, { [`protocols.${name}.alignment.anchors`]: anchors }), "accuracy"),
      });
      return {
        unaligned: meanOf(findArm(study, "none"), "accuracy"),
        vectors: accuracyWith("vectors", 1000),
        noise: accuracyWith("noise", 64),
        recordings: accuracyWith("recordings", 8),
      };
    },
  },
  mobility: {
    file: "scenarios/studies/mobility.yaml",
    figure: (study) => lifetimeCurves(study, "overallNrmse"),
    measure: (study) => ({
      cells: cellsOf(study, "nodes.mobility.share", "nodes.mobility.speed").map((cell) => ({
        share: String(cell["nodes.mobility.share"]),
        speed: String(cell["nodes.mobility.speed"]),
        ...compareCurves(study, { metric: "overallNrmse", value: 0.044 }, "mqtt-deadband", cell),
      })),
    }),
  },
  ablation: {
    file: "scenarios/studies/ablation.yaml",
    measure(study) {
      const full = findArm(study, "full");
      const effectOf = (part: string) => {
        const without = findArm(study, `no-${part}`);
        return { lifetime: ratioOf(full, without), bytes: ratioOf(full, without, "bytesOnAir") };
      };
      return {
        parts: {
          filter: effectOf("filter"),
          gossip: effectOf("gossip"),
          "V-Frames": effectOf("v-frames"),
          alignment: effectOf("alignment"),
          "phase locking": effectOf("phase-locking"),
          accelerator: effectOf("accelerator"),
        },
        startupS: meanOf(full, "startupS"),
        unalignedStartupS: meanOf(findArm(study, "no-alignment"), "startupS"),
      };
    },
  },
  "all-subscribe": {
    file: "scenarios/studies/all-subscribe.yaml",
    figure: (study) => lifetimeCurves(study, "overallNrmse"),
    measure(study) {
      const at = { metric: "overallNrmse", value: 0.042 };
      const matched = compareAt(study, at).study;
      const [resonance, mqtt] = ["resonance", "mqtt-deadband"].map((name) => findArm(matched, name));
      return {
        mqtt: compareCurves(study, at, "mqtt-deadband"),
        mqttSn: compareCurves(study, at, "mqtt-sn"),
        medianNodeRatio: ratioOf(resonance, mqtt, "lifeDays.median"),
        latencyRatio: ratioOf(resonance, mqtt, "latencyS.p50"),
      };
    },
  },
  skab: {
    file: "src/tools/findings/scenarios/skab.yaml",
    recording: "windows/skab.csv.gz",
    measure: measureRecording(0.78),
  },
  hapt: {
    file: "src/tools/findings/scenarios/hapt.yaml",
    recording: "windows/hapt.csv.gz",
    measure: measureRecording(0.85),
  },
  ...ENCODER_STUDIES,
  ...MESH_STUDIES,
  ...STATIC_STUDIES,
  scale: {
    file: "scenarios/studies/scale.yaml",
    measure: (study) => ({
      sizes: cellsOf(study, "nodes.count").map((cell) => ({
        nodes: Number(cell["nodes.count"]),
        full: compareFixed(study, "full", "mqtt-deadband", cell),
        tree: compareFixed(study, "tree", "mqtt-deadband", cell),
        treeMqttSn: compareFixed(study, "tree", "mqtt-sn", cell),
        forwardsPerMessage: forwardsPerMessage(findArm(study, "full", cell)),
      })),
    }),
  },
} satisfies Studies;

export type StudyName = keyof typeof STUDIES;
