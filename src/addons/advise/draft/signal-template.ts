/** The YAML template of the study drafted for labelled recordings. Its comments explain each value. */
import { count } from "../../../../models/base/number-format.ts";
import type { RecordingsDescription } from "../../importers/api.ts";
import type { RunLength, WindowSettings } from "./signal-settings.ts";
import { formatYamlString, printable } from "./yaml-text.ts";

const formatList = (texts: readonly string[]): string => `[${texts.map(formatYamlString).join(", ")}]`;

/**
 * Renders the `sensor` section.
 * @param files like `labels`, relative to the scenario's folder
 */
export function renderSignalSensor(
  files: readonly string[],
  { channels, rateHz, resample, state, labels, node, group, heldOut }: RecordingsDescription["sensor"],
  { samples, windowS, everyS, periodS }: WindowSettings,
): string {
  const lines = [
    "kind: windows",
    `file: ${files.length === 1 ? formatYamlString(files[0]) : formatList(files)}`,
    `channels: ${formatList(channels)}`,
    `rate: ${rateHz} Hz`,
    resample && "resample: true # evens out the recordings' rates and jitter",
    `window: ${windowS} s # ${count(samples)} samples; it must be long enough to show the state`,
    `every: ${everyS} s # the step through a recording`,
    `period: ${periodS} s # how often a node takes a window; set yours, since lifetime depends on it`,
    state && `state: ${formatYamlString(state)}`,
    labels && `labels: ${formatYamlString(labels)}`,
    node && `node: ${formatYamlString(node)}`,
    group && `group: ${formatYamlString(group)} # splits training from held-out data`,
    heldOut && `heldOut: ${formatList(heldOut)}`,
    "order: listed # recordings sorted by state change state rarely; try shuffled, since lifetime depends on it",
  ];
  return ["sensor:", ...lines.filter(Boolean)].join("\n  ");
}

export interface SignalDraft extends RunLength {
  readonly name: string;
  readonly summary: string;
  readonly sensor: string;
  readonly model: string;
  /** The frames of a message with a window's samples; `undefined` if it fits no packet. */
  readonly sampleFrames: number | undefined;
}

export const NO_SAMPLES_NOTE = "Sending the samples is not compared, since a window of them fits no IPv6 packet.";
/** That of IEEE 802.15.4. */
const DEFAULT_QUEUE_FRAMES = 8;

/** Renders the whole study. */
export function renderSignalStudy(draft: SignalDraft): string {
  const { name, summary, sensor, model, warmupS, durationS, loops, sampleFrames = 0 } = draft;
  const queue = sampleFrames > DEFAULT_QUEUE_FRAMES ? `, queue: ${sampleFrames}` : "";
  const [samples, samplesAxis] =
    sampleFrames > 0
      ? [
          "samples: { kind: deadband, of: channels, delta: 0 } # the sink classifies the samples",
          "\n  protocols.samples.delta: [0, 1.5, 10]",
        ]
      : [`# ${NO_SAMPLES_NOTE}`, ""];
  const replayed =
    loops < 1 ? "a part of the held-out windows" : `the held-out windows ${Number(loops.toFixed(1))} times`;
  return `# ${printable(summary)}
# Adjust the values to your deployment; "resonance list windows" and "resonance list trained" show all settings.
title: ${formatYamlString(`Samples, features, labels or vectors for ${printable(name)}`)}
duration: ${durationS} s # each node replays ${replayed}
warmup: ${warmupS} s

# The recordings say nothing about the network: replace these examples with yours. The radio can change the winner.
nodes: { count: 2, board: nrf52840, placement: { kind: grid, spacing: 5 m } }
radio: { kind: ieee802154, listening: sleepy-leaf${queue} }
channel: { environment: office }
battery: cr2032

${sensor}

# The first run or sweep trains this model. After a change to the sensor or the encoder, use "resonance train".
encoder: { kind: trained, model: ${formatYamlString(model)} }

protocols:
  ${samples}
  features: { kind: deadband, of: features, delta: 0.5 } # the sink classifies hand-made features
  mqtt-sn: { of: features, delta: 0.5 } # the same through a broker
  feature-labels: { kind: label-on-change, of: features } # the node classifies features, as is usual in TinyML
  label-on-change: { of: vector } # the node classifies the encoder's vector
  resonance: { title: Resonance (filter), threshold: 0.15, vector: i8 } # the sink classifies the encoder's vector

# Each method competes with its longest-lived setting that is nearly as accurate as the best of all.
# If a rare state matters, add a limit such as: lowest recall >= 80 %
verdict: { by: lifetime, require: [accuracy >= best - 2 %] }

# From sending nearly every window to sending almost none. The sweep refines each filter near the limit.
sweep:${samplesAxis}
  protocols.features.delta: [0, 0.5, 1.2, 5]
  protocols.mqtt-sn.delta: [0, 0.5, 1.2, 5]
  protocols.feature-labels.margin: [0, 0.99, 1]
  protocols.label-on-change.margin: [0, 0.99, 1]
  protocols.resonance.threshold: [0, 0.2, 0.6, 1.6]
repeat: { seeds: 5 }
`;
}
