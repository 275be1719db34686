/** Warnings about a trial on held-out groups, which training and runs share. */
import { type Diagnostic, diagnose } from "../../../models/base/diagnostics/diagnostic.ts";
import { formatCountOf, formatShare } from "../../../models/base/number-format.ts";
import { streamKey, uniformBelow } from "../../../models/base/random.ts";
import { type SignalWindows, stateOfValue, type WindowLabels } from "../../../models/base/signal-windows.ts";
import { groupsOfSplit, windowsOfSplit } from "../../../models/encoder/trained/provenance.ts";
import { TrainedModel } from "../../../models/encoder/trained/trained-model.ts";
import type { BuiltProtocol } from "../plan/built-protocol.ts";
import type { BuiltWorld } from "../plan/built-world.ts";

/** Our choice: with fewer, the interval of a perfect score reaches down to about a half. */
const MIN_GROUPS = 5;

/** Warns if so few groups are held out that the split may decide the accuracy. */
export function fewGroupsWarnings(groups: number): Diagnostic[] {
  if (groups >= MIN_GROUPS) return [];
  const text = `The accuracy rests on ${formatCountOf(groups, "held-out group")}, and may be very different on others. Hold out at least ${MIN_GROUPS}, or compare several choices of sensor.heldOut.`;
  return [diagnose("few-held-out-groups", text, { path: "sensor.heldOut", values: { groups } })];
}

/** The accuracies of unfiltered int8 vectors and of features, on the same held-out windows. */
interface EncoderTrial {
  readonly encoder: number;
  readonly features: number;
  readonly windows: number;
  /** What the encoder reads: `waveform`, `features` or `table`. */
  readonly input: string;
}

/** Our choices: a clear gap is at least 5 points, and two binomial standard errors. */
const CLEAR_GAP = 0.05;
const STANDARD_ERRORS = 2;

/** Warns if the encoder is clearly less accurate than the features. */
export function weakEncoderWarnings(trial: EncoderTrial): Diagnostic[] {
  const { encoder, features, windows } = trial;
  const error = Math.sqrt((encoder * (1 - encoder) + features * (1 - features)) / windows);
  if (!(features - encoder >= Math.max(CLEAR_GAP, STANDARD_ERRORS * error))) return [];
  const text = `The encoder is less accurate than the features: ${formatShare(encoder)} against ${formatShare(features)} on ${windows} held-out windows.`;
  return [diagnose("weak-encoder", text, { path: "encoder", values: { ...trial } })];
}

/** The warnings of one protocol's run; none unless the sensor has windows. */
export function diagnoseHeldOut(
  { context: { signal }, signalLabels }: BuiltWorld,
  builtProtocol: BuiltProtocol,
): Diagnostic[] {
  const model = builtProtocol.encoder?.encoder.windowModel;
  if (signal === undefined || signalLabels === undefined || !(model instanceof TrainedModel)) return [];
  const ofSplit = fewGroupsWarnings(groupsOfSplit(signal, "held-out").length);
  if (builtProtocol.of === "features" || builtProtocol.of === "feature-label" || builtProtocol.of === "channels")
    return ofSplit;
  if (!trials.has(model)) trials.set(model, tryEncoder(model, signal, signalLabels));
  // Unless a protocol has an encoder of its own, the warning concerns the whole comparison.
  const protocol = builtProtocol.encoder!.path.length > 1 ? builtProtocol.name : null;
  return [...ofSplit, ...weakEncoderWarnings(trials.get(model)!).map((warning) => ({ ...warning, protocol }))];
}

const trials = new WeakMap<TrainedModel, EncoderTrial>();
/** Our choice: a standard error of 2.5 points at most. */
const TRIAL_WINDOWS = 400;

/** A run's own accuracies would not do: they also depend on its filters and losses. No seed affects the sample. */
function tryEncoder(model: TrainedModel, signal: SignalWindows, labels: WindowLabels): EncoderTrial {
  const all = windowsOfSplit(signal, "held-out").filter((window) => labels.stateOf(window) >= 0);
  const key = streamKey("trial", "encoder");
  const windows =
    all.length <= TRIAL_WINDOWS
      ? all
      : Int32Array.from({ length: TRIAL_WINDOWS }, (_, i) => all[uniformBelow(key, i, all.length)]);
  const accuracyOf = (stateOf: (window: number) => number) =>
    windows.filter((window) => stateOf(window) === labels.stateOf(window)).length / windows.length;
  const { encode, decode } = model.encoder(0, false);
  const { describe, classify } = model.features(0);
  return {
    encoder: accuracyOf((window) => stateOfValue(decode(encode(window, 0).components))),
    features: accuracyOf((window) => classify(describe(window))),
    windows: windows.length,
    input: model.file.networks.encoder?.reads ?? "table",
  };
}
