/** Scenarios for `sweep`: protocols that are equal, close or far apart, under conditions that make ranking difficult. */

/** Settings as a scenario file has them. */
export type Settings = { readonly [name: string]: unknown };

export interface SweepCase {
  readonly name: string;
  /** Part of the quick check. */
  readonly isQuick?: true;
  /** The protocols behave identically, so the answer has to recommend all of them. */
  readonly isTie?: true;
  readonly scenario: Settings;
}

/** The sampling period sets the energy of messages relative to that of idle listening. */
const vibration = (every: string) => ({
  kind: "episodes",
  every,
  baseline: "50 Hz",
  noise: "2 Hz",
  episode: { every: "30 min", lasts: "4 min", magnitude: ["15 Hz", "30 Hz"] },
});

const HALL: Settings = {
  seed: "answer",
  duration: "3 h",
  nodes: { count: 6, gateways: 1, placement: { kind: "grid", spacing: "25 m", columns: 3 } },
  radio: { kind: "ieee802154", listening: { kind: "lpl", interval: "500 ms" } },
  channel: { pathLoss: { kind: "log-distance", exponent: 3, shadowing: "4 dB" } },
  // A larger one would outlive its shelf life with every protocol.
  battery: { kind: "linear", capacity: "300 mAh" },
  sensor: vibration("60 s"),
  encoder: { kind: "level-hdc", dimensions: 384, range: ["20 Hz", "80 Hz"] },
  audience: { who: "sink", tolerance: "6 Hz", alarm: { outside: ["40 Hz", "60 Hz"] }, grace: "60 s" },
};

/** Lossy links, without link-layer retransmissions. */
const lossy = (loss: string) => ({
  radio: undefined,
  channel: undefined,
  nodes: { count: 8 },
  topology: { kind: "grid", columns: 4, link: { kind: "lossy", loss } },
});

const hall = (changes: Settings): Settings => ({ ...HALL, ...changes });

const MQTT = { kind: "mqtt", payload: "compact" };
const MQTT_SN = { kind: "mqtt-sn", qos: -1, delta: "6 Hz", payload: "compact" };
const CHANGES = { kind: "mqtt-deadband", delta: "6 Hz", payload: "compact" };
const PLAIN = { kind: "deadband", delta: "6 Hz" };
const RESONANCE = { kind: "resonance", threshold: 0.1, route: "tree" };
const FLOOD = { kind: "resonance", threshold: 0.1, ttl: 4, route: "flood" };

const LORA: Settings = {
  seed: "answer",
  duration: "6 h",
  nodes: { count: 10, board: "rak4631", placement: { kind: "grid", spacing: "900 m", columns: 5 } },
  radio: { kind: "lora", preset: "LongFast", region: "eu868" },
  sensor: {
    kind: "episodes",
    every: "5 min",
    baseline: "15 °C",
    noise: "0.3 °C",
    episode: { every: "6 h", lasts: "1 h", magnitude: ["5 °C", "10 °C"] },
  },
  audience: { who: "sink", tolerance: "2 °C", alarm: { outside: ["11 °C", "19 °C"] }, grace: "30 min" },
};

export const SWEEP_CASES: readonly SweepCase[] = [
  {
    name: "same-twice",
    isTie: true,
    // Protocols with equal settings count as one, which leaves nothing to compare.
    scenario: hall({ protocols: { one: MQTT_SN, other: { ...MQTT_SN, delta: "6.000001 Hz" } } }),
  },
  { name: "equal", isQuick: true, scenario: hall({ protocols: { "mqtt-sn": MQTT_SN, resonance: RESONANCE } }) },
  { name: "equal-plain", scenario: hall({ protocols: { "mqtt-sn": MQTT_SN, plain: PLAIN } }) },
  {
    name: "3-percent",
    scenario: hall({ sensor: vibration("200 s"), protocols: { mqtt: MQTT, resonance: RESONANCE } }),
  },
  {
    name: "10-percent",
    isQuick: true,
    scenario: hall({ sensor: vibration("45 s"), protocols: { mqtt: MQTT, resonance: RESONANCE } }),
  },
  {
    name: "30-percent",
    scenario: hall({ sensor: vibration("15 s"), protocols: { mqtt: MQTT, resonance: RESONANCE } }),
  },
  {
    name: "flood-costs-more",
    scenario: hall({ sensor: vibration("20 s"), protocols: { "mqtt-sn": MQTT_SN, resonance: FLOOD } }),
  },
  {
    name: "plain-is-best",
    scenario: hall({
      sensor: vibration("15 s"),
      protocols: { mqtt: MQTT, resonance: { ...RESONANCE, threshold: 0.03 }, plain: PLAIN },
    }),
  },
  {
    name: "thresholds",
    scenario: hall({
      protocols: { mqtt: CHANGES, resonance: RESONANCE },
      sweep: { "protocols.mqtt.delta": ["3 Hz", "6 Hz", "12 Hz"], "protocols.resonance.threshold": [0.05, 0.1, 0.3] },
    }),
  },
  {
    name: "resonance-thresholds",
    scenario: hall({
      sensor: vibration("15 s"),
      protocols: { resonance: RESONANCE },
      sweep: { "protocols.resonance.threshold": [0.02, 0.1, 0.4] },
    }),
  },
  {
    name: "listening",
    scenario: hall({
      protocols: { mqtt: CHANGES, resonance: RESONANCE },
      sweep: { "radio.listening.interval": ["125 ms", "500 ms", "2 s"] },
    }),
  },
  {
    name: "sizes",
    scenario: hall({
      sensor: vibration("30 s"),
      protocols: { mqtt: MQTT, resonance: RESONANCE },
      sweep: { "nodes.count": [3, 9] },
    }),
  },
  {
    name: "battery-life",
    isQuick: true,
    scenario: hall({
      sensor: vibration("20 s"),
      verdict: { by: "battery-life", mayMiss: "1 %" },
      protocols: { mqtt: MQTT, resonance: RESONANCE },
    }),
  },
  {
    name: "rare-alarms",
    scenario: hall({
      sensor: { ...vibration("60 s"), episode: { every: "40 h", lasts: "4 min", magnitude: ["11 Hz", "30 Hz"] } },
      protocols: { mqtt: CHANGES, resonance: { ...RESONANCE, threshold: 0.2 } },
    }),
  },
  {
    name: "no-alarm-rule",
    scenario: hall({ audience: "sink", protocols: { mqtt: MQTT, resonance: { ...RESONANCE, threshold: 0.15 } } }),
  },
  {
    // If a "back to normal" message is lost, the sink still shows the old alarm and cannot detect the next one.
    name: "lossy-links",
    isQuick: true,
    scenario: hall({ ...lossy("30 %"), protocols: { plain: PLAIN, resonance: RESONANCE } }),
  },
  {
    name: "lossy-links-acknowledged",
    scenario: hall({ ...lossy("15 %"), protocols: { "mqtt-sn": { ...MQTT_SN, qos: 1 }, resonance: RESONANCE } }),
  },
  {
    name: "far-apart",
    scenario: hall({
      nodes: { count: 9, gateways: 1, placement: { kind: "grid", spacing: "60 m", columns: 3 } },
      protocols: { "mqtt-sn": MQTT_SN, resonance: RESONANCE },
    }),
  },
  {
    name: "lora-presets",
    scenario: {
      ...LORA,
      protocols: { changes: { kind: "meshtastic", report: { kind: "change", delta: "2 °C" } } },
      sweep: { "radio.preset": ["LongFast", "MediumFast"] },
    },
  },
  {
    name: "lora-by-the-clock",
    scenario: {
      ...LORA,
      protocols: {
        clock: { kind: "meshtastic", report: { interval: "15 min" } },
        changes: { kind: "meshtastic", report: { kind: "change", delta: "2 °C" } },
      },
    },
  },
];
