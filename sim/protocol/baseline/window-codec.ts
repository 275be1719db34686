/** Windows of a signal in the baseline protocols: what a message holds (`of`), when it is due, and the state that a receiver infers. */

import type { InactiveRules } from "../../../models/base/inactive-rule.ts";
import { choice, describe } from "../../../models/base/parameters.ts";
import type { SampleEncoder } from "../../../models/base/sample-encoder.ts";
import { type SignalWindows, stateOfValue, stateValue } from "../../../models/base/signal-windows.ts";
import type { NodeClassifier, WindowModel, WindowView } from "../../../models/base/window-model.ts";
import type { Work } from "../../host.ts";
import { type ProtocolContext, ProtocolSettingError } from "../framework/protocol-model.ts";
import type { ProtocolSite, ProtocolUsage } from "../framework/protocol-profile.ts";
import {
  CLASSIFICATION_NOTE,
  FILTER_PARAMETER,
  type FilterSettings,
  requireWindowModel,
  smoothingOf,
  THRESHOLD_PARAMETER,
} from "../semantic-filter/settings.ts";
import { NO_READINGS } from "./mqtt/settings.ts";
import type { RepeatSettings } from "./text-repeats.ts";

/** The settings that go with a deadband. */
export const DEADBAND_PARAMETERS = describe({
  of: choice(["channels", "features", "vector", "label", "feature-label"], {
    optional: true,
    doc: "For windows of a signal, what is compared and sent: the samples (default), hand-made features, the encoder's vector in 8 bits, or the most likely state by the vector (label) or by the features (feature-label). delta is in standard deviations of the training data; for a vector it is the cosine distance, and for labels the margin of probability.",
  }),
  filter: FILTER_PARAMETER,
});

type WindowMethod = (typeof DEADBAND_PARAMETERS)["of"]["options"][number];

/** Whether a value of `of` makes the node classify, and send only the state. */
export function isLabel(of: unknown): of is "label" | "feature-label" {
  return of === "label" || of === "feature-label";
}

/** The settings that select samples. */
export interface DeadbandSettings extends FilterSettings, RepeatSettings {
  /** `undefined` for every sample. */
  readonly delta?: number | undefined;
  readonly of?: WindowMethod | undefined;
}

/** A node that sends a label or a vector runs the encoder's models. */
export function deadbandUsage({ of }: DeadbandSettings): ProtocolUsage {
  return { runsModel: isLabel(of) || of === "vector" };
}

export function inactiveDeadbandSettings(site: ProtocolSite): InactiveRules<typeof DEADBAND_PARAMETERS> {
  return [[site.hasOnlyTraffic, ["of", "filter"], NO_READINGS]];
}

/** For {@link DEADBAND_PARAMETERS}: `label-on-change` has a `margin` where these have `delta`. */
export const MISPLACED_MARGIN = { margin: "write of: label, and the margin as delta" };
export const LABELS_OVER_MQTT =
  "over MQTT or MQTT-SN, write { kind: mqtt-deadband, of: label, delta: 0.8 }, or kind: mqtt-sn";

/** A method's message and rule. */
interface Description extends Pick<WindowView, "length" | "work" | "describe"> {
  /** `undefined` if the components are invalid. */
  classify(components: Int8Array): number | undefined;
  /** How far a window is from the one last sent, in the unit of `delta`. */
  change(window: number, sent: number): number;
}

/** Receivers hold the last sample of each channel. */
function describeChannels(view: WindowView, channels: number): Description {
  return fromView(view, (samples, sent) => {
    const held = sent.length - channels;
    let largest = 0;
    for (let i = 0; i < samples.length; i++)
      largest = Math.max(largest, Math.abs(samples[i] - sent[held + (i % channels)]));
    return largest;
  });
}

function describeFeatures(view: WindowView): Description {
  return fromView(view, (features, sent) => {
    let squares = 0;
    for (let i = 0; i < features.length; i++) squares += (features[i] - sent[i]) * (features[i] - sent[i]);
    return Math.sqrt(squares / features.length);
  });
}

function fromView(view: WindowView, distance: (components: Int8Array, sent: Int8Array) => number): Description {
  return {
    length: view.length,
    work: view.work,
    describe: (window) => view.describe(window),
    classify: (components) => view.classify(components),
    change: (window, sent) => distance(view.describe(window), view.describe(sent)) / view.unit,
  };
}

/** The vectors, filter and receiver are those of Resonance with `vector: i8`. */
function describeVector(encoder: SampleEncoder): Description {
  const encode = (window: number) => encoder.encode(window, 0);
  return {
    length: encoder.dimensions,
    work: encoder.work,
    describe: (window) => encode(window).components,
    classify: (components) => stateOfValue(encoder.decode(components)),
    change: (window, sent) => encoder.distance(encode(window), encode(sent)),
  };
}

/** Hysteresis: the change is the lead of the most likely state over the one sent. */
function describeLabel(classifier: NodeClassifier, states: number): Description {
  const labelOf = (window: number) => {
    const probabilities = classifier.probabilities(window);
    let best = 0;
    for (let state = 1; state < states; state++) if (probabilities[state] > probabilities[best]) best = state;
    return best;
  };
  return {
    length: 1,
    work: classifier.work,
    describe: (window) => Int8Array.of(labelOf(window)),
    classify: ([label]) => ((label & 0xff) < states ? label & 0xff : undefined),
    change(window, sent) {
      const probabilities = classifier.probabilities(window);
      return probabilities[labelOf(window)] - probabilities[labelOf(sent)];
    },
  };
}

/** Per component: a subtraction, an absolute value or a product, and a comparison or a sum, on two bytes. */
const COMPARISON_WORK = { operations: 3, bytes: 2 };
/** A label takes one byte. */
const STATES_MAX = 256;

const utf8 = new TextEncoder();
const fromUtf8 = new TextDecoder();

/** Encodes a window as its description, one byte per component, and decodes a description to the value of a state. */
export class WindowCodec {
  /** Both kinds of label make the same message. */
  readonly member: Exclude<WindowMethod, "feature-label">;
  /** Bytes in the binary form. */
  readonly length: number;
  /** A node's cost of describing a window and, with a deadband, comparing it. */
  readonly work: Work;
  readonly #description: Description;

  /** @param compared components that the deadband compares */
  constructor(method: WindowMethod, description: Description, compared: number) {
    const { length, work } = description;
    this.member = isLabel(method) ? "label" : method;
    this.length = length;
    this.work = {
      ...work,
      operations: work.operations + compared * COMPARISON_WORK.operations,
      bytes: work.bytes + compared * COMPARISON_WORK.bytes,
    };
    this.#description = description;
  }

  json(window: number): number[] {
    return Array.from(this.#description.describe(window));
  }
  fromJson(encoded: unknown): number | undefined {
    if (!Array.isArray(encoded) || encoded.length !== this.length || !encoded.every(Number.isInteger)) return undefined;
    const components = Int8Array.from(encoded);
    return components.every((component, i) => component === encoded[i]) ? this.#valueOf(components) : undefined;
  }
  bytes(window: number): Uint8Array {
    return new Uint8Array(this.#description.describe(window));
  }
  fromBytes(bytes: Uint8Array): { readonly value: number | undefined; readonly length: number } | undefined {
    const { length } = this;
    if (bytes.length < length) return undefined;
    return { value: this.#valueOf(new Int8Array(bytes.subarray(0, length))), length };
  }
  encodeBare(window: number, isText: boolean): Uint8Array {
    return isText ? utf8.encode(this.json(window).join()) : this.bytes(window);
  }
  decodeBare(bytes: Uint8Array, isText: boolean): number | undefined {
    if (!isText) return bytes.length === this.length ? this.fromBytes(bytes)?.value : undefined;
    const parts = fromUtf8.decode(bytes).split(",");
    return this.fromJson(parts.map((part) => (/^-?\d+$/.test(part) ? Number(part) : undefined)));
  }
  fingerprint(bytes: Uint8Array): number {
    // FNV-1a.
    return bytes.reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193), 0x811c9dc5);
  }
  change(window: number, sent: number): number {
    return this.#description.change(window, sent);
  }

  #valueOf(components: Int8Array): number | undefined {
    const state = this.#description.classify(components);
    return state === undefined ? undefined : stateValue(state);
  }
}

/**
 * The codec for the sensor's windows; `undefined` for any other sensor.
 * @throws ProtocolSettingError for `of` without windows, or windows without a trained encoder
 */
export function resolveWindowCodec(settings: DeadbandSettings, context: ProtocolContext): WindowCodec | undefined {
  const { signal } = context;
  if (signal === undefined) {
    if (settings.of === undefined) return undefined;
    const hint = "leave it out, or use the sensor windows or bearing";
    throw new ProtocolSettingError("it describes windows of a signal, but the sensor produces none", ["of"], hint);
  }
  const { of = "channels", delta } = settings;
  const model = requireWindowModel(context);
  checkDelta(settings, signal, context);
  const description = describeMethod(of, model, smoothingOf(settings), signal);
  // An encoder's work already includes the comparison.
  return new WindowCodec(of, description, delta === undefined || of === "vector" ? 0 : description.length);
}

function describeMethod(of: WindowMethod, model: WindowModel, smoothing: number, signal: SignalWindows): Description {
  switch (of) {
    case "channels":
      return describeChannels(model.channels(smoothing), signal.channels.length);
    case "features":
      return describeFeatures(model.features(smoothing));
    case "vector":
      return describeVector(model.encoder(smoothing, false));
    case "label":
      return describeLabel(model.classifier(smoothing), signal.states.length);
    case "feature-label":
      return describeLabel(requireFeatureClassifier(model, smoothing), signal.states.length);
  }
}

function requireFeatureClassifier(model: WindowModel, smoothing: number): NodeClassifier {
  const classifier = model.featureClassifier(smoothing);
  if (classifier !== undefined) return classifier;
  const hint = "train it again: npx resonance train SCENARIO";
  throw new ProtocolSettingError("the model file is of version 1, which has no classifier of features", ["of"], hint);
}

function checkDelta({ of, delta }: DeadbandSettings, { states }: SignalWindows, { sensorUnit }: ProtocolContext): void {
  if (delta !== undefined && sensorUnit !== undefined)
    throw new ProtocolSettingError(
      `with windows, delta is in standard deviations, cosine distances or probabilities, not in ${sensorUnit}`,
      ["delta"],
      "write a number without a unit",
    );
  const { maximum } = THRESHOLD_PARAMETER;
  if (of === "vector" && delta !== undefined && delta > maximum)
    throw new ProtocolSettingError("for vectors, delta is a cosine distance", ["delta"], `write 0 to ${maximum}`);
  if (!isLabel(of)) return;
  if (delta !== undefined && delta > 1)
    throw new ProtocolSettingError("for labels, delta is a margin of probability", ["delta"], "write 0 to 1");
  if (states.length > STATES_MAX)
    throw new ProtocolSettingError(`a label has one byte, too little for ${states.length} states`, [], "merge states");
}

/** Describes the message and its rule for the user; empty unless the sensor produces windows. */
export function windowNotes(settings: DeadbandSettings, context: ProtocolContext): string[] {
  const codec = resolveWindowCodec(settings, context);
  if (codec === undefined) return [];
  const { delta } = settings;
  const { length, hop } = context.signal!;
  const [content, rule] = {
    channels: [
      `A window's ${codec.length} samples are sent, one byte each,`,
      `one differs from its channel's last sample sent by more than ${delta} standard deviations`,
    ],
    features: [
      `A window's ${codec.length} features are sent, one byte each,`,
      `their RMS change since the last message exceeds ${delta} standard deviations`,
    ],
    vector: [
      `The ${codec.length} components of a window's vector are sent, one byte each,`,
      `its cosine distance from the last one sent exceeds ${delta}`,
    ],
    label: [
      `The node classifies each window${settings.of === "feature-label" ? " by its features" : ""}, and sends the most likely state in one byte`,
      `its probability exceeds that of the last state sent by more than ${delta}`,
    ],
  }[codec.member];
  const overlap = `Each message holds a whole window, so the ${length - hop} samples per channel that consecutive windows share may be sent again.`;
  return [
    `${content} ${delta === undefined ? "every time" : `when ${rule}`}.`,
    ...(codec.member === "channels" && hop < length ? [overlap] : []),
    ...(codec.member === "label" ? [] : [CLASSIFICATION_NOTE]),
  ];
}
