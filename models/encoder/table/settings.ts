/** Settings of the encoder `table`, and the cost that they give its model. */
import { choice, describe, integer, quantity, type Values } from "../../base/parameters.ts";
import { SettingError } from "../../base/setting-error.ts";
import { WEIGHT_FORMATS, type Work } from "../../base/work.ts";
import { DEFAULT_WEIGHTS, modelCostSettings, modelWork } from "../model-cost.ts";
import { form } from "../text-codebook.ts";
import { TRAIN_COMMAND, trainedSettings } from "../trained/settings.ts";

export const INPUTS_HINT = `run your model on each row that this writes: ${TRAIN_COMMAND} --inputs inputs.csv`;

export const tableSettings = describe({
  file: {
    type: "file",
    doc: "CSV or Parquet file: the columns group (optional), recording, start (s) and end (s) (optional), or text; then one for each component, or one with lists.",
    remedy: INPUTS_HINT,
  },
  ignore: {
    type: "list",
    of: { type: "text", doc: "A heading." },
    optional: true,
    doc: "Columns of the file to leave out. All others after the key are then components, except split, state and label. Default: inferred from the headings and values.",
  },
  operations: {
    ...modelCostSettings.operations,
    doc: "Operations for one vector, as for level-hdc. Required unless time is given.",
  },
  time: quantity("time", {
    minimum: 1,
    optional: true,
    doc: "Measured time for one vector on the node's processor, in place of operations.",
  }),
  energy: quantity("energy", {
    exclusiveMinimum: 0,
    optional: true,
    doc: "Measured energy in that time, above that of the sleeping node. Default: from the processor's current.",
  }),
  weights: choice(WEIGHT_FORMATS, {
    default: DEFAULT_WEIGHTS,
    doc: "Format of the model's weights. Accelerators for ternary weights run only the first.",
    source: "own choice: that of the networks from which the microcontrollers' rates were derived",
  }),
  size: modelCostSettings.size,
  model: {
    ...trainedSettings.model,
    optional: true,
    doc: "For windows: the file to which resonance train writes the node's classifier and the receivers. Default: the table's path plus .model.json.",
  },
  features: { ...trainedSettings.features, doc: "For windows: the rivals' features, as for the encoder trained." },
  knownStates: {
    ...trainedSettings.knownStates,
    doc: "For windows: the states on which the node's classifier is trained. Default: all.",
  },
  seed: integer({ minimum: 0, optional: true, doc: "For windows: seed of the training. Default: 1." }),
  steps: { ...trainedSettings.steps, doc: "For windows: training steps, as for the encoder trained." },
  form: choice(form.options, {
    optional: true,
    doc: "For texts: quantisation of components, with the same default as for letter-grams.",
  }),
});

export type TableSettings = Values<typeof tableSettings>;

/**
 * A node's cost of computing one vector.
 * @throws SettingError unless it is either counted or measured
 */
export function tableWork({ operations, time, energy, weights, size }: TableSettings): Work {
  if (energy !== undefined && time === undefined)
    throw new SettingError({ path: "energy", found: "energy without time", expected: "both, in place of operations" });
  if ((operations === undefined) === (time === undefined))
    throw new SettingError({
      path: "operations",
      found: time === undefined ? "no cost of a vector" : "both operations and time",
      expected: "either operations, or a measured time and energy",
      hint: "for example, operations: 528384, or time: 6.9 ms, energy: 0.29 mJ",
    });
  const measured = time !== undefined && { measured: { timeUs: time, energyJ: energy } };
  return { ...modelWork({ operations, weights, size }), ...measured };
}

/** @throws SettingError for a setting that applies only to the other kind of sample */
export function checkSettingsApply(settings: TableSettings, samples: "windows" | "texts"): void {
  const others =
    samples === "texts" ? (["model", "features", "knownStates", "seed", "steps"] as const) : (["form"] as const);
  const path = others.find((name) => settings[name] !== undefined);
  if (path !== undefined)
    throw new SettingError({ path, found: path, expected: `no such setting, since the sensor produces ${samples}` });
}
