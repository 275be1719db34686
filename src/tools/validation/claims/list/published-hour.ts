/** The published one-hour benchmark: its own figures, and the equivalent shipped scenarios. */
import type { Metrics } from "../../../../run/result/result.ts";
import type { Setting } from "../trials.ts";

export const savedPercent = (part: number, whole: number): number => 100 * (1 - part / whole);

// From its source code and its result file (results/comparison.json).
export const SAMPLES = 12_000;
export const REPORTED_PACKETS = 1095;
export const TABLE_PACKETS = 120;
export const MQTT_BYTES = 128;
export const VECTOR_BYTES = 1536;
const MAH_PER_KB = 50;
const MAH_PER_SILENT_SAMPLE = 0.001;

export const mqttMah = (SAMPLES * MQTT_BYTES * MAH_PER_KB) / 1024;
export const resonanceMah = (packets: number): number =>
  (packets * VECTOR_BYTES * MAH_PER_KB) / 1024 + (SAMPLES - packets) * MAH_PER_SILENT_SAMPLE;

/** Resonance with an oracle filter that reads the anomaly labels, as in the published program. */
export const ORACLE =
  "resonance-oracle: { kind: resonance, threshold: 0.35, route: tree, encoder: { kind: oracle-label } }";

/** `tune` chooses this in findings/published-hour.yaml. The published 0.35 belongs to another encoder, and would mean 21 Hz with ours. */
const TUNED_THRESHOLD = 0.1;

export const LINKS: Setting = {
  file: "published-benchmark.yaml",
  set: [
    `protocols={ mqtt: { payload: json, decimals: 2 }, ${ORACLE}, resonance: { threshold: ${TUNED_THRESHOLD}, route: tree, vector: trit5 } }`,
  ],
};
const byRadio = (listening: string): Setting => ({
  file: "studies/published-claims.yaml",
  set: [`radio.listening=${listening}`, `protocols={ mqtt: { payload: json, decimals: 2 }, ${ORACLE} }`],
});
export const ALWAYS_ON = byRadio("always-on");
export const CHECKING = byRadio("{ kind: lpl, interval: 125 ms }");
export const SLEEPING = byRadio("{ kind: sleepy-leaf, pollInterval: 10 min }");

export const firstDead = ({ lifeDays }: Metrics): number => lifeDays?.firstDead ?? Number.NaN;

/** Resonance's network lifetime divided by the baseline's. */
export const lifeRatio = (found: { readonly [name: string]: Metrics }, rival: string): number =>
  firstDead(found["resonance-oracle"]) / firstDead(found[rival]);
